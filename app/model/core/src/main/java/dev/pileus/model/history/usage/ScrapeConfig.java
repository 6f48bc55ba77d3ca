package dev.pileus.model.history.usage;

import dev.pileus.client.HostAddress;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.trust.PemCertificates;
import java.security.cert.CertificateException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/// Writes what a Prometheus needs to scrape all members of a cluster. None of it is secret.
public record ScrapeConfig(ClusterImage image) {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    /// Returns the default job name, with which the names of the files also begin.
    public String name() {
        var fingerprint = image.server().environment().certificateFingerprint();
        return "pileus-" + fingerprint.replaceAll("[^0-9a-f]", "").replaceFirst("(.{8}).*", "$1");
    }

    /// Returns the cluster's certificate as PEM.
    public String certificate() {
        return image.server().environment().certificate();
    }

    public String certificateFile() {
        return name() + "-cluster.crt";
    }

    /// Returns the commands that create a certificate which may read only metrics, and trust it.
    public List<String> commands(StockCommands stock) {
        var trust =
                stock.command(stock.isLxc() ? "config trust add" : "config trust add-certificate");
        if (!stock.remote().isEmpty()) {
            trust.arguments(stock.named(""));
        }
        return List.of(
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:secp384r1 -sha384 -nodes"
                        + " -days 3650 -subj /CN=prometheus -keyout %1$s.key -out %1$s.crt"
                                .formatted(name()),
                trust.arguments(name() + ".crt").flag("--type=metrics").line());
    }

    /// Returns the section of `prometheus.yml`, whose folder must hold the certificates and the
    /// key.
    public String yaml(String job) {
        var targets =
                image.members().stream()
                        .flatMap(member -> addresses(image, member).stream().limit(1))
                        .map(address -> "\n          - " + UsageQuery.quoted(address.toString()))
                        .collect(Collectors.joining());
        return """
        scrape_configs:
          - job_name: %s
            scrape_interval: 15s
            metrics_path: /1.0/metrics
            scheme: https
            static_configs:
              - targets:%s
            tls_config:
              ca_file: %s
              cert_file: %4$s.crt
              key_file: %4$s.key
              server_name: %5$s
        """
                .formatted(
                        UsageQuery.quoted(job),
                        targets,
                        certificateFile(),
                        name(),
                        UsageQuery.quoted(serverName()));
    }

    /// Returns where a member listens; empty for a single server that is not on the network.
    static List<HostAddress> addresses(ClusterImage image, MemberImage member) {
        var all =
                image.cluster().enabled()
                        ? List.of(member.member().url().replace("https://", ""))
                        : image.server().environment().addresses();
        return all.stream().flatMap(one -> HostAddress.tryParse(one).stream()).toList();
    }

    /// Returns a name that the certificate covers. It rarely covers the members' addresses.
    private String serverName() {
        try {
            var names =
                    PemCertificates.parse(certificate()).getFirst().getSubjectAlternativeNames();
            return Objects.requireNonNullElse(names, List.<List<?>>of()).stream()
                    .filter(name -> List.of(DNS_NAME, IP_ADDRESS).contains(name.getFirst()))
                    .min(Comparator.comparing(name -> name.getFirst().equals(IP_ADDRESS)))
                    .map(name -> String.valueOf(name.get(1)).replace("*", "metrics"))
                    .orElse("");
        } catch (CertificateException withheld) {
            return "";
        }
    }
}
