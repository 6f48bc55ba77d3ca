package dev.pileus.runtime.apparmor;

import dev.pileus.base.Sha256;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The AppArmor profile of one network's dnsmasq, which answers the requests of containers.
public final class DnsmasqProfile {
    private static final Logger LOG = LoggerFactory.getLogger(DnsmasqProfile.class);
    private static final int DIGEST_LENGTH = 16;

    /// Matches the options that make dnsmasq use a file, a program or the system bus.
    private static final Pattern HOST_ACCESS =
            Pattern.compile(
                    "\\s*([\\w-]*(?:file|dir|script)|addn-hosts|log-facility|read-ethers"
                            + "|enable-(?:dbus|tftp)|dnssec-timestamp)\\s*(?:[=#].*)?");

    private final AppArmor appArmor;
    private final Path folder;
    private final String name;

    /// Creates the profile without loading it.
    ///
    /// @param folder the directory of the network's files
    public DnsmasqProfile(AppArmor appArmor, Path folder) {
        this.appArmor = appArmor;
        this.folder = folder;
        var digest = Sha256.hex(folder.toString().getBytes(StandardCharsets.UTF_8));
        this.name = "pileus-dnsmasq-" + digest.substring(0, DIGEST_LENGTH);
    }

    /// Loads the profile, and returns the words to put before the command. There are none if the
    /// host cannot confine it, or if the configuration needs more of the host than the folder.
    public List<String> load(List<String> config) {
        if (appArmor.obstacle().isPresent()) {
            return List.of();
        }
        var option = hostAccess(config);
        if (option.isPresent()) {
            LOG.warn(
                    "The dnsmasq of {} runs without AppArmor, since raw.dnsmasq has {}",
                    folder.getFileName(),
                    option.get());
            return List.of();
        }
        return new ProgramProfile(name, rules(PathGlobs.of(folder))).load(appArmor);
    }

    /// Returns whether a running dnsmasq is unconfined, and a restart would confine it.
    public boolean isMissingFrom(long pid, List<String> config) {
        return appArmor.obstacle().isEmpty()
                && hostAccess(config).isEmpty()
                && appArmor.isUnconfined(pid);
    }

    /// Unloads the profile. dnsmasq must have exited.
    public void unload() {
        appArmor.unload(name);
    }

    private Optional<String> hostAccess(List<String> config) {
        return config.stream()
                .filter(line -> !line.contains("=" + folder + "/"))
                .filter(HOST_ACCESS.asMatchPredicate())
                .findFirst();
    }

    private static String rules(String folder) {
        return """
        #include <abstractions/nameservice>
        capability chown setgid setuid net_admin net_bind_service net_raw,
        network,
        /proc/*/fd/ r,
        /proc/sys/net/ipv6/conf/*/mtu r,
        %1$s/{,**} r,
        %1$s/dnsmasq.{leases,pid} rw,
        """
                .formatted(folder);
    }
}
