# shellcheck shell=sh
# How each kind of build calls SwiftPM. Package.swift says which modules each of them optimises.

# Prints `integrated` for the one toolchain with which the faster build was tested, and otherwise `standard`.
default_driver() {
  case $(swift --version 2> /dev/null) in
    *'(swift-6.3.1-RELEASE)'*x86_64-unknown-linux-gnu*) echo integrated ;;
    *) echo standard ;;
  esac
}

# Sets $folder and the variables that Package.swift reads, for the build $1.
choose_build() {
  case $1 in
    run) folder=.build/run ;;
    test) folder=.build-test ;;
    package) folder=.build/package/build ;;
    *) stop "there is no build '$1'; the builds are run, test and package" ;;
  esac
  PBFTSCOPE_BUILD=$1 PBFTSCOPE_DRIVER=${PBFTSCOPE_DRIVER:-$(default_driver)}
  case $PBFTSCOPE_DRIVER in
    integrated | standard) export PBFTSCOPE_BUILD PBFTSCOPE_DRIVER ;;
    *) stop "PBFTSCOPE_DRIVER=$PBFTSCOPE_DRIVER: expected standard or integrated" ;;
  esac
}

# Apple's toolchain for those without Xcode.
command_line_tools=/Library/Developer/CommandLineTools
lacks_xcode() { [ "$(xcode-select -p 2> /dev/null)" = $command_line_tools ]; }

# Runs `swift ARGUMENTS` with the options of the chosen build.
swiftpm() {
  set -- "$@" --scratch-path "$folder" -debug-info-format none
  if [ "$PBFTSCOPE_BUILD" = package ]; then set -- "$@" -c release; fi
  if [ "$PBFTSCOPE_BUILD" = test ] && lacks_xcode; then
    # These tools contain Swift Testing, but SwiftPM does not look for all of it (swift-package-manager#10375).
    developer=$command_line_tools/Library/Developer
    set -- "$@" -Xswiftc -F -Xswiftc $developer/Frameworks \
      -Xswiftc -plugin-path -Xswiftc $command_line_tools/usr/lib/swift/host/plugins/testing \
      -Xlinker -rpath -Xlinker $developer/Frameworks -Xlinker -rpath -Xlinker $developer/usr/lib
  fi
  if [ "$PBFTSCOPE_DRIVER" = integrated ]; then
    # With this deprecated driver, a module waits only for the interfaces of its dependencies, so all cores stay busy.
    # It cannot use file lists.
    set -- "$@" --use-integrated-swift-driver -Xswiftc -driver-filelist-threshold=1000000
    # With either flag, a module's interface does not wait for the optimiser. Only a flag for all modules can leave the
    # argument parser unoptimised, and Package.swift overrides it where speed matters.
    if [ "$PBFTSCOPE_BUILD" = package ]; then set -- "$@" -Xswiftc -Onone; else set -- "$@" -Xswiftc -disable-cmo; fi
    # One process for each module takes the least processor time. The compiler's checks of its own intermediate code
    # take about 5% of its time, and do not change its output.
    for flag in -whole-module-optimization -disable-batch-mode -num-threads 4 \
      -Xfrontend -sil-verify-none -Xfrontend -disable-llvm-verify -index-ignore-system-modules; do
      set -- "$@" -Xswiftc "$flag"
    done
  fi
  swift "$@"
}

# Prints the folder of the built programs. The build has already shown any warnings about its options.
bin_path() { swiftpm build --show-bin-path "$@" 2> /dev/null || stop "swift build --show-bin-path failed"; }
