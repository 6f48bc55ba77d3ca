package dev.pileus.runtime.apparmor;

import dev.pileus.runtime.HostPipe;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/// Confines one run of a program that parses an untrusted archive: it has no network, reads only
/// the archive, and writes only to the target directory.
public final class ArchiveSandbox implements HostPipe.Sandbox {

    /// A PID namespace ends all children with the program, so that none outlives the profile.
    private static final List<String> OWN_PROCESSES = List.of("unshare", "--pid", "--kill-child");

    private final AppArmor appArmor;
    private final ProgramProfile profile;

    private ArchiveSandbox(AppArmor appArmor, String rules) {
        this.appArmor = appArmor;
        this.profile = new ProgramProfile("pileus-archive-" + UUID.randomUUID(), rules);
    }

    /// Returns the sandbox of a program that lists or decompresses an archive to its output.
    public static HostPipe.Sandbox reading(Path archive) {
        return of(AppArmor.ofThisHost(), List.of(archive), List.of());
    }

    /// Returns the sandbox of a program that unpacks into an existing directory.
    ///
    /// @param archives the files that it reads; none if it reads a pipe
    public static HostPipe.Sandbox filling(Path directory, Path... archives) {
        return of(AppArmor.ofThisHost(), List.of(archives), List.of(directory));
    }

    static HostPipe.Sandbox of(AppArmor appArmor, List<Path> archives, List<Path> directories) {
        if (appArmor.obstacle().isPresent()) {
            return NONE;
        }
        var rules = new StringBuilder();
        archives.forEach(archive -> rules.append(PathGlobs.of(archive)).append(" r,\n"));
        directories.forEach(directory -> rules.append(writing(PathGlobs.of(directory))));
        return new ArchiveSandbox(appArmor, rules.toString());
    }

    @Override
    public List<String> enter(List<String> command) {
        return Stream.of(OWN_PROCESSES, profile.load(appArmor), command)
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public void release() {
        appArmor.unload(profile.name());
    }

    /// Restoring `trusted.*` attributes needs `sys_admin`; mounting stays denied. ACLs name users.
    private static String writing(String directory) {
        return """
        capability chown fowner fsetid mknod setfcap sys_admin sys_resource,
        /etc/{passwd,group,nsswitch.conf} r,
        %s/{,**} rwl,
        """
                .formatted(directory);
    }
}
