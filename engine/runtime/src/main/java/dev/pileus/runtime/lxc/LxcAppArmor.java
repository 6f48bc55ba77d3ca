package dev.pileus.runtime.lxc;

import dev.pileus.base.Sha256;
import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.runtime.apparmor.AppArmor;
import dev.pileus.runtime.apparmor.ContainerProfile;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Gives each of a member's containers an AppArmor profile and a policy namespace of its own.
/// `lxc-attach` copies the label of init, so commands are confined alike.
final class LxcAppArmor {
    private static final String PROFILE = "lxc.apparmor.profile";

    /// The value of [#PROFILE] that asks for a profile made for the container. liblxc cannot make
    /// one, since it runs without `PATH`.
    private static final String GENERATED = "generated";

    private final AppArmor appArmor;
    private final String prefix;

    /// Creates the confinement of one member's containers.
    ///
    /// @param member a name that is unique among the members on this host
    LxcAppArmor(AppArmor appArmor, String member) {
        this.appArmor = appArmor;
        // The host's profile of lxc-start may change only to names that begin with "lxc-", and the
        // AppArmor service in a container loads its profiles only in such a namespace.
        this.prefix = "lxc-" + member + "-";
    }

    /// Loads a container's profile, unless `raw.lxc` names another or the host cannot do it.
    ///
    /// @param config the text of its liblxc configuration
    /// @return that text with the AppArmor settings
    /// @throws ApiException 500 if the profile cannot be loaded
    String confine(ContainerSpec launch, String config) {
        var isWanted = last(launch, PROFILE).orElse(GENERATED).equals(GENERATED);
        var isOwn = isWanted && appArmor.obstacle().isEmpty();
        var text = new StringBuilder();
        if (isOwn && appArmor.hasNamespaces()) {
            // Lets the container load profiles into its namespace.
            text.append(
                    "lxc.mount.entry = /sys/kernel/security sys/kernel/security none bind,optional 0 0\n");
        } else if (launch.privileged()) {
            text.append("lxc.cap.drop = mac_admin\n");
        }
        text.append(config);
        // A liblxc that was built without AppArmor rejects the key.
        if (appArmor.isEnabled() && isWanted) {
            var label = isOwn ? profile(launch).load(appArmor) : "unconfined";
            text.append(PROFILE + " = ").append(label).append('\n');
        }
        return text.toString();
    }

    private ContainerProfile profile(ContainerSpec launch) {
        return new ContainerProfile(
                name(launch.handle()),
                launch.privileged(),
                launch.nesting()
                        || last(launch, "lxc.apparmor.allow_nesting").equals(Optional.of("1")),
                values(launch, "lxc.apparmor.raw").toList());
    }

    /// Unloads the profile and the namespace of a container that has no processes left.
    void release(String handle) {
        appArmor.unload(name(handle));
    }

    /// Unloads the profiles of containers that ended while no daemon ran.
    void retain(Collection<String> handles) {
        var needed = handles.stream().map(this::name).collect(Collectors.toSet());
        appArmor.namespaces().stream()
                .filter(name -> name.startsWith(prefix) && !needed.contains(name))
                .forEach(appArmor::unload);
    }

    /// Returns a profile's name. A handle that is too long for it or could be syntax is hashed.
    private String name(String handle) {
        return prefix
                + (handle.matches("[\\w-]{1,128}")
                        ? handle
                        : Sha256.hex(handle.getBytes(StandardCharsets.UTF_8)));
    }

    private static Optional<String> last(ContainerSpec launch, String key) {
        return values(launch, key).reduce((_, later) -> later).filter(value -> !value.isEmpty());
    }

    /// Returns the values that `raw.lxc` gives a key, without the quotes that liblxc removes.
    private static Stream<String> values(ContainerSpec launch, String key) {
        return launch.raw().stream()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2 && pair[0].strip().equals(key))
                .map(pair -> pair[1].strip().replaceFirst("^([\"'])(.*)\\1$", "$2"));
    }
}
