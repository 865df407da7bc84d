# shellcheck shell=sh
# How each kind of build calls SwiftPM. Package.swift says which modules each of them optimises.

# Sets the $folder, $configuration and $settings of the build $1, and whether it $has_tests.
# Builds that shared a folder would recompile each other's modules.
choose_build() {
  configuration=release has_tests=false
  case $1 in
    run) folder=.build/run settings='--traits FastBuild' ;;
    test) folder=.build-test has_tests=true settings='--traits TestBuild -Xswiftc -enable-testing' ;;
    # Only a debug build compiles file by file.
    test-one) folder=.build/test-one has_tests=true configuration=debug settings='-Xswiftc -Onone' ;;
    package) folder=.build/package/build settings= ;;
    *) stop "there is no build '$1'; the builds are run, test, test-one and package" ;;
  esac
}

# Apple's toolchain for those without Xcode.
command_line_tools=/Library/Developer/CommandLineTools
lacks_xcode() { [ "$(xcode-select -p 2> /dev/null)" = $command_line_tools ]; }

# Runs `swift ARGUMENTS` with the options of the chosen build.
swiftpm() {
  # shellcheck disable=SC2086
  set -- "$@" -c $configuration --scratch-path "$folder" -debug-info-format none $settings
  # Only .ci/run sets this, so that a new compiler's warnings break no user's build.
  if [ "${PBFTSCOPE_WARNINGS-}" = error ]; then set -- "$@" -Xswiftc -warnings-as-errors; fi
  # On Linux, SwiftPM indexes the tests to find those of XCTest, and needs no index of the system's modules for that.
  if "$has_tests"; then set -- "$@" -Xswiftc -index-ignore-system-modules; fi
  if "$has_tests" && lacks_xcode; then
    # These tools contain Swift Testing, but SwiftPM does not look for all of it (swift-package-manager#10375).
    developer=$command_line_tools/Library/Developer
    set -- "$@" -Xswiftc -F -Xswiftc $developer/Frameworks \
      -Xswiftc -plugin-path -Xswiftc $command_line_tools/usr/lib/swift/host/plugins/testing \
      -Xlinker -rpath -Xlinker $developer/Frameworks -Xlinker -rpath -Xlinker $developer/usr/lib
  fi
  swift "$@"
}

# Prints the folder of the built programs. The build has already shown any warnings about its options.
bin_path() { swiftpm build --show-bin-path "$@" 2> /dev/null || stop "swift build --show-bin-path failed"; }
