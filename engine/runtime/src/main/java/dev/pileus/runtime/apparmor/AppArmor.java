package dev.pileus.runtime.apparmor;

import dev.pileus.api.ApiException;
import dev.pileus.domain.Interrupts;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Loads and unloads AppArmor profiles and policy namespaces. They exist only in the kernel, so a
/// reload of the host's own profiles leaves them alone. Safe for use by many threads.
public final class AppArmor {
    private static final Logger LOG = LoggerFactory.getLogger(AppArmor.class);
    private static final String SWITCH = "PILEUS_SECURITY_APPARMOR";
    private static final String KERNEL = "sys/kernel/security/apparmor/";
    private static final String NAMESPACES = KERNEL + "policy/namespaces/";
    private static final String PARSER = "apparmor_parser";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /// Bit index of `CAP_MAC_ADMIN` in a capability set.
    private static final int MAC_ADMIN = 33;

    /// Matches the label of a confined process. The profile of `lxc-start` allows every file.
    private static final Pattern CONFINED =
            Pattern.compile("(?!unconfined|:|(/usr/bin/)?lxc-start ).* \\((enforce|mixed|kill)\\)");

    private final Path root;
    private final HostFiles host;
    private final Function<String, Optional<Path>> programs;

    /// Creates the access to the kernel whose files are below a directory.
    ///
    /// @param programs looks up an executable by its name
    public AppArmor(Path root, Function<String, Optional<Path>> programs) {
        this.root = root;
        this.host = new HostFiles(root);
        this.programs = programs;
    }

    public static AppArmor ofThisHost() {
        return new AppArmor(Path.of("/"), HostProgram::find);
    }

    /// Returns whether AppArmor is active in the kernel, even if this daemon cannot use it.
    public boolean isEnabled() {
        return host.text("sys/module/apparmor/parameters/enabled").equals(Optional.of("Y"));
    }

    /// Returns the reason why this daemon cannot confine processes; empty if it can.
    public Optional<String> obstacle() {
        if (!isEnabled()) {
            return Optional.of("the kernel lacks AppArmor or was booted without it");
        }
        if ("false".equals(System.getenv(SWITCH))) {
            return Optional.of(SWITCH + " is false");
        }
        if (!host.exists(KERNEL + "features/mount")) {
            return Optional.of(
                    "securityfs is not mounted (mount -t securityfs none /sys/kernel/security)");
        }
        if (!host.hasCapability(MAC_ADMIN) || (host.isInUserNamespace() && !isStacked())) {
            return Optional.of("the daemon may not load profiles (it lacks CAP_MAC_ADMIN)");
        }
        if (label("self").filter(CONFINED.asMatchPredicate()).isPresent()) {
            return Optional.of("the daemon is itself confined by a profile");
        }
        return programs.apply(PARSER).isPresent()
                ? Optional.empty()
                : Optional.of("the program " + PARSER + " is missing (apt-get install apparmor)");
    }

    /// Returns whether containers can get policy namespaces. These do not nest, so a daemon that
    /// runs in one has none to give.
    public boolean hasNamespaces() {
        return says("features/domain/stack") && !isStacked();
    }

    /// Returns whether the parser knows the `userns` rule, which came with AppArmor 4.
    boolean hasUserNamespaceRule() {
        return host.exists("etc/apparmor.d/abi/4.0");
    }

    private boolean isStacked() {
        return says(".ns_stacked");
    }

    private boolean says(String file) {
        return host.text(KERNEL + file).equals(Optional.of("yes"));
    }

    /// Returns whether a process runs without an enforced profile; false if it has exited.
    public boolean isUnconfined(long pid) {
        return label(Long.toString(pid)).filter(CONFINED.asMatchPredicate().negate()).isPresent();
    }

    private Optional<String> label(String process) {
        return host.text("proc/" + process + labelFile());
    }

    /// Returns the file of a process' label. AppArmor has its own directory since Linux 5.8.
    private String labelFile() {
        return host.exists("proc/self/attr/apparmor") ? "/attr/apparmor/current" : "/attr/current";
    }

    /// Returns the words to put before a command to run it under a loaded profile. `aa-exec` fails
    /// in a new PID namespace, since it looks itself up in `/proc` by number.
    List<String> launcher(String name) {
        var script =
                "printf 'changeprofile %s' \"$0\" >/proc/self" + labelFile() + " && exec \"$@\"";
        return List.of("sh", "-c", script, name);
    }

    /// Loads a profile, or replaces the one of the same name.
    ///
    /// @throws ApiException 500 if the parser or the kernel rejects it
    public void load(String profile) {
        var parser =
                HostProgram.of(
                                programs.apply(PARSER).map(Path::toString).orElse(PARSER),
                                "--replace",
                                "--skip-cache",
                                "--quiet")
                        .withInput(profile);
        var ended = Interrupts.call(PARSER, () -> parser.run(TIMEOUT));
        if (!ended.succeeded()) {
            throw new ApiException(
                    500, "Cannot load the AppArmor profile: " + ended.errors().strip());
        }
    }

    /// Creates a policy namespace, unless it exists.
    ///
    /// @throws ApiException 500 if the kernel refuses
    public void createNamespace(String name) {
        try {
            Files.createDirectories(root.resolve(NAMESPACES + name));
        } catch (IOException e) {
            throw new ApiException(500, "Cannot create the AppArmor namespace: " + e.getMessage());
        }
    }

    /// Returns the names of all policy namespaces on the host.
    public List<String> namespaces() {
        return host.names(NAMESPACES);
    }

    /// Removes the profile and the namespace of a name, where they exist. Processes that still run
    /// under the profile become unconfined. Failures are only logged.
    public void unload(String name) {
        try {
            // Looks the profile up first, since the kernel logs each removal that fails.
            if (host.names(KERNEL + "policy/profiles").stream()
                    .anyMatch(entry -> entry.startsWith(name + "."))) {
                Files.writeString(root.resolve(KERNEL + ".remove"), name, StandardOpenOption.WRITE);
            }
            if (host.exists(NAMESPACES + name)) {
                Files.delete(root.resolve(NAMESPACES + name));
            }
        } catch (IOException e) {
            LOG.warn("Cannot unload the AppArmor profile {}: {}", name, e.getMessage());
        }
    }
}
