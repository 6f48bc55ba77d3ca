package dev.pileus.runtime.apparmor;

import java.util.List;

/// The AppArmor profile of a host program. The programs that it starts inherit the profile.
///
/// @param rules what it may do besides running
record ProgramProfile(String name, String rules) {

    /// Loads the profile, and returns the words to put before a command to run it confined.
    List<String> load(AppArmor appArmor) {
        appArmor.load(
                """
                #include <tunables/global>
                profile %s flags=(attach_disconnected,mediate_deleted,chroot_relative) {
                #include <abstractions/base>
                /{,usr/,usr/local/}{,s}bin/* mrix,
                signal (receive),
                capability dac_override dac_read_search,
                %s}
                """
                        .formatted(name, rules));
        return appArmor.launcher(name);
    }
}
