# Gives the types in an API dump of the last release their current names, for `check-api`.
#
# The digester reports a renamed type as removed even if an alias keeps the old name. So a type is
# renamed here if, and only if, the current API declares that alias.
#
# Arguments: $old and $new hold the dumps of all modules; $modules maps old module names to new ones.

def is_type: .declKind | IN("Struct", "Enum", "Class", "Protocol");

# Every declaration below this node, with its qualified name.
def declarations($parent):
  .children[]? | select(.declKind)
  | "\($parent // .moduleName).\(.name)" as $path
  | {$path, node: .}, declarations($path);

def all_declarations($dumps): $dumps[].ABIRoot | declarations(null);

# The current name of each alias's target, by the alias's qualified name.
def aliases:
  [all_declarations($new) | select(.node.declKind == "TypeAlias" and .node.deprecated)
    | {(.path): (.node.children[0].printedName | sub("<.*"; "") | split(".") | last)}]
  | add;

def current_name($aliases):
  split(".")
  | reduce .[1:][] as $name ($modules[.[0]] // .[0]; "\(.).\($aliases["\(.).\($name)"] // $name)");

def with_current_names($aliases):
  gsub("(?<name>\\w+(\\.\\w+)+)"; .name | current_name($aliases));

aliases as $aliases
| ([all_declarations($old) | select((.node | is_type) and (.node.isExternal | not))
    | {(.node.usr): (.path | current_name($aliases) | split(".") | last)}] | add) as $names
| walk(
    if type != "object" then . else
      if is_type or .kind == "Conformance" then (.name, .printedName) = ($names[.usr // ""] // .name)
      elif .kind | IN("TypeNominal", "TypeNameAlias", "TypeFunc") then
        .name = ($names[.usr // ""] // .name) | .printedName |= with_current_names($aliases)
      else . end
      | if .genericSig then .genericSig |= with_current_names($aliases) else . end
      | if .sugared_genericSig then .sugared_genericSig |= with_current_names($aliases) else . end
      | if .moduleName then .moduleName |= ($modules[.] // .) else . end
    end)
