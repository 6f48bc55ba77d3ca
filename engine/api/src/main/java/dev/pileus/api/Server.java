package dev.pileus.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// `GET /1.0` (contract 4). An untrusted client gets neither configuration nor environment.
///
/// @param config global keys and the local ones of the answering member, merged
/// @param auth `trusted` or `untrusted`
public record Server(
        Map<String, String> config,
        List<String> apiExtensions,
        String apiStatus,
        String apiVersion,
        String auth,
        @JsonProperty("public") boolean isPublic,
        List<String> authMethods,
        String authUserName,
        String authUserMethod,
        ServerEnvironment environment) {
    public Server {
        config = Absent.map(config);
        apiExtensions = Absent.list(apiExtensions);
        apiStatus = Absent.text(apiStatus);
        apiVersion = Absent.text(apiVersion);
        auth = Absent.text(auth);
        authMethods = Absent.list(authMethods);
        authUserName = Absent.text(authUserName);
        authUserMethod = Absent.text(authUserMethod);
        environment = environment == null ? ServerEnvironment.NONE : environment;
    }

    public boolean isTrusted() {
        return auth.equals("trusted");
    }

    /// Returns whether the server has an API extension. Detect features this way, never by version.
    public boolean has(String extension) {
        return apiExtensions.contains(extension);
    }

    /// Returns a copy that names the caller by the fingerprint of its certificate.
    public Server withTlsUser(String fingerprint) {
        return new Server(
                config,
                apiExtensions,
                apiStatus,
                apiVersion,
                auth,
                isPublic,
                authMethods,
                fingerprint,
                "tls",
                environment);
    }

    public Server withConfig(Map<String, String> other) {
        return new Server(
                other,
                apiExtensions,
                apiStatus,
                apiVersion,
                auth,
                isPublic,
                authMethods,
                authUserName,
                authUserMethod,
                environment);
    }

    public Product product() {
        return Product.of(environment.server());
    }

    /// Information about the server and its host.
    ///
    /// @param addresses where it listens, `host:port`
    /// @param certificate PEM of the certificate presented on the network
    /// @param serverName member name when clustered, else the host name
    /// @param serverEventMode `full-mesh`, `hub-server` or `hub-client`
    public record ServerEnvironment(
            List<String> addresses,
            List<String> architectures,
            String certificate,
            String certificateFingerprint,
            String driver,
            String driverVersion,
            String firewall,
            String kernel,
            String kernelArchitecture,
            String kernelVersion,
            Map<String, String> kernelFeatures,
            Map<String, String> lxcFeatures,
            String osName,
            String osVersion,
            String project,
            String server,
            boolean serverClustered,
            String serverEventMode,
            String serverName,
            long serverPid,
            String serverVersion,
            List<StorageDriver> storageSupportedDrivers) {
        static final ServerEnvironment NONE =
                new ServerEnvironment(
                        List.of(), List.of(), "", "", "", "", "", "", "", "", Map.of(), Map.of(),
                        "", "", "", "", false, "", "", 0, "", List.of());

        /// A storage driver that the server supports.
        ///
        /// @param remote whether all members share its storage; null if the server does not say
        public record StorageDriver(
                @JsonProperty("Name") String name,
                @JsonProperty("Version") String version,
                @JsonProperty("Remote") @Nullable Boolean remote) {
            public StorageDriver {
                name = Absent.text(name);
                version = Absent.text(version);
            }
        }

        public ServerEnvironment {
            addresses = Absent.list(addresses);
            architectures = Absent.list(architectures);
            certificate = Absent.text(certificate);
            certificateFingerprint = Absent.text(certificateFingerprint);
            driver = Absent.text(driver);
            driverVersion = Absent.text(driverVersion);
            firewall = Absent.text(firewall);
            kernel = Absent.text(kernel);
            kernelArchitecture = Absent.text(kernelArchitecture);
            kernelVersion = Absent.text(kernelVersion);
            kernelFeatures = Absent.map(kernelFeatures);
            lxcFeatures = Absent.map(lxcFeatures);
            osName = Absent.text(osName);
            osVersion = Absent.text(osVersion);
            project = Absent.text(project);
            server = Absent.text(server);
            serverEventMode = Absent.text(serverEventMode);
            serverName = Absent.text(serverName);
            serverVersion = Absent.text(serverVersion);
            storageSupportedDrivers = Absent.list(storageSupportedDrivers);
        }
    }
}
