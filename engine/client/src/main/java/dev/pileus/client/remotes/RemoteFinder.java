package dev.pileus.client.remotes;

import dev.pileus.base.CommaList;
import dev.pileus.base.FileNames;
import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes.ConfigProblem;
import dev.pileus.client.remotes.Remote.Authentication;
import dev.pileus.trust.Authority;
import dev.pileus.trust.IdentityException;
import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.PemCertificates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the remotes of one stock client.
final class RemoteFinder {
    private static final String LOCAL = "local";
    private static final int HTTPS_PORT = 443;

    /// The protocols of Incus and LXD servers; any other marks an image server.
    private static final Set<String> PROTOCOLS = Set.of("", "incus", "lxd");

    /// Matches only addresses that a server can parse, since its error would quote the login.
    private static final Pattern REGISTRY =
            Pattern.compile(
                    "https://(LOGIN*+:LOGIN++@)?([\\w.-]+|\\[[0-9a-fA-F:]+])(:\\d+)?(/[\\w./-]*)?"
                            .replace("LOGIN", "(?:[\\w.~!$&'()*+,;=-]|%\\p{XDigit}{2})"));

    private final StockClient client;
    private final ClientEnvironment surroundings;
    private final Locations locations;
    private final List<Remote> remotes = new ArrayList<>();
    private final List<ConfigProblem> problems = new ArrayList<>();

    RemoteFinder(StockClient client, ClientEnvironment surroundings) {
        this.client = client;
        this.surroundings = surroundings;
        this.locations = new Locations(client, surroundings);
    }

    private List<ConfigFile> files() {
        return Stream.concat(
                        locations.userDirectories().stream(),
                        locations.globalDirectories().stream())
                .map(dir -> ConfigFile.read(dir.resolve("config.yml"), problems::add))
                .flatMap(Optional::stream)
                .toList();
    }

    Stream<ImageRemote> findImageRemotes() {
        return files().stream()
                .flatMap(file ->
                        file.remotes().entrySet().stream()
                                .flatMap(remote ->
                                        imageRemote(file, remote.getKey(), remote.getValue())
                                                .stream()));
    }

    Stream<ImageRemote> findRegistries() {
        return files().stream()
                .flatMap(file -> file.remotes().entrySet().stream())
                .filter(one -> "oci".equals(one.getValue().get("protocol")))
                .map(one ->
                        new ImageRemote(
                                one.getKey(),
                                one.getValue().getOrDefault("addr", "").strip(),
                                "oci",
                                "",
                                ""))
                .filter(one -> REGISTRY.matcher(one.url()).matches());
    }

    /// Leaves out OCI registries, and addresses with a password, which plans would show.
    private Optional<ImageRemote> imageRemote(
            ConfigFile file, String name, Map<String, String> keys) {
        var protocol = keys.getOrDefault("protocol", "");
        var url = keys.getOrDefault("addr", "").split(",", -1)[0].strip();
        boolean streams = protocol.equals(ImageRemote.SIMPLESTREAMS);
        if (isServer(keys)
                || !(streams || PROTOCOLS.contains(protocol))
                || !url.matches("https://[^@]+")) {
            return Optional.empty();
        }
        var pin =
                new RemoteCertificates(client, file.directory(), locations.userDirectories())
                        .pin(name, problems::add)
                        .map(certificate -> PemCertificates.text(List.of(certificate)));
        return Optional.of(
                new ImageRemote(
                        name,
                        url,
                        streams ? protocol : "lxd",
                        pin.orElse(""),
                        streams ? "" : keys.getOrDefault("project", "")));
    }

    FoundRemotes find() {
        var files = files();
        var defaultRemote = defaultRemote(files);
        for (var file : files) {
            file.remotes().forEach((name, keys) -> add(file, name, keys, defaultRemote));
        }
        locations.socket().ifPresent(socket -> addSocket(socket, defaultRemote));
        return new FoundRemotes(remotes, problems.stream().distinct().toList());
    }

    private String defaultRemote(List<ConfigFile> files) {
        return surroundings
                .variable(client.remoteVariable())
                .or(() ->
                        files.stream()
                                .map(ConfigFile::defaultRemote)
                                .filter(name -> !name.isEmpty())
                                .findFirst())
                .orElse(LOCAL);
    }

    private void add(ConfigFile file, String name, Map<String, String> keys, String defaultRemote) {
        if (!isServer(keys)) {
            return;
        }
        try {
            var endpoints = endpoints(keys);
            if (endpoints.isEmpty() || isKnown(name, endpoints)) {
                return;
            }
            var material =
                    new RemoteCertificates(client, file.directory(), locations.userDirectories());
            var socketOnly = endpoints.stream().allMatch(Endpoint.Unix.class::isInstance);
            var pin =
                    socketOnly
                            ? Optional.<X509Certificate>empty()
                            : material.pin(name, problems::add);
            var authority = socketOnly ? Authority.SYSTEM : material.authority(name, problems::add);
            remotes.add(
                    new Remote(
                            name,
                            client,
                            endpoints,
                            keys.getOrDefault("project", ""),
                            authentication(keys),
                            pin,
                            socketOnly ? Optional.empty() : material.identity(name),
                            name.equals(defaultRemote),
                            file.file(),
                            pin.map(pinned -> authority.naming(pinned, host(endpoints)))
                                    .orElse(authority)));
        } catch (IllegalArgumentException e) {
            problems.add(
                    new ConfigProblem.BadRemote(
                            file.file(), name, Objects.requireNonNullElse(e.getMessage(), "")));
        }
    }

    private static String host(List<Endpoint> endpoints) {
        return endpoints.getFirst() instanceof Endpoint.Https https ? https.host() : "";
    }

    private static boolean isServer(Map<String, String> keys) {
        return PROTOCOLS.contains(keys.getOrDefault("protocol", ""))
                && !keys.getOrDefault("public", "").equals("true");
    }

    private static Authentication authentication(Map<String, String> keys) {
        var type = keys.getOrDefault("auth_type", "");
        return type.isEmpty() || type.equals("tls")
                ? Authentication.CERTIFICATE
                : Authentication.SINGLE_SIGN_ON;
    }

    /// Returns the endpoints in a remote's `addr`, rotated so that its `last_working_address` comes
    /// first.
    private List<Endpoint> endpoints(Map<String, String> keys) {
        var addresses = CommaList.items(keys.getOrDefault("addr", ""));
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("no addr");
        }
        var rotated = new ArrayList<>(addresses);
        var last = addresses.indexOf(keys.getOrDefault("last_working_address", ""));
        Collections.rotate(rotated, -Math.max(0, last));
        return rotated.stream().flatMap(address -> endpoint(address).stream()).distinct().toList();
    }

    /// Parses one address of a remote into an endpoint. A bare `unix://` stands for the local
    /// daemon's socket; the result is empty if this machine has no such socket.
    private Optional<Endpoint> endpoint(String address) {
        return address.equals("unix://") || address.equals("unix:")
                ? locations.socket().map(Endpoint.Unix::new)
                : Optional.of(Endpoint.parse(address, defaultPort(address)));
    }

    /// Returns the default port of a remote's address: 443 for a URL, else 8443. The stock clients
    /// add 8443 when they save a remote, and read saved addresses as plain URLs.
    private static int defaultPort(String address) {
        return address.contains("://") ? HTTPS_PORT : Endpoint.DEFAULT_PORT;
    }

    private void addSocket(Path socket, String defaultRemote) {
        var endpoint = new Endpoint.Unix(socket);
        if (remotes.stream().noneMatch(remote -> remote.endpoints().contains(endpoint))) {
            remotes.add(
                    new Remote(
                            LOCAL,
                            client,
                            List.of(endpoint),
                            "",
                            Authentication.CERTIFICATE,
                            Optional.empty(),
                            Optional.empty(),
                            LOCAL.equals(defaultRemote),
                            socket));
        }
    }

    /// Detects a remote already found in another file, e.g. of an older version of the client.
    private boolean isKnown(String name, List<Endpoint> endpoints) {
        return remotes.stream()
                .anyMatch(remote ->
                        remote.name().equals(name) && remote.endpoints().equals(endpoints));
    }

    /// Finds the certificates and keys beside a `config.yml`. For the system-wide one, the user's
    /// directories are searched as well.
    static final class RemoteCertificates {
        private final StockClient client;
        private final List<Path> directories;

        RemoteCertificates(StockClient client, Path directory, List<Path> userDirectories) {
            this.client = client;
            this.directories =
                    userDirectories.contains(directory)
                            ? List.of(directory)
                            : Stream.concat(Stream.of(directory), userDirectories.stream())
                                    .toList();
        }

        /// Returns the server certificate that the stock client has pinned, if any.
        Optional<X509Certificate> pin(String remote, Consumer<ConfigProblem> problems) {
            return directories.stream()
                    .flatMap(dir -> fileFor(remote, dir.resolve("servercerts"), ".crt").stream())
                    .filter(Files::exists)
                    .findFirst()
                    .flatMap(file -> read(file, problems));
        }

        /// Returns the client key pair, preferring a per-remote one (`incus` only) over the common
        /// one.
        Optional<IdentityFiles> identity(String remote) {
            var own =
                    client == StockClient.INCUS
                            ? directories.stream().flatMap(dir -> pairFor(remote, dir).stream())
                            : Stream.<IdentityFiles>empty();
            return Stream.concat(own, directories.stream().map(IdentityFiles::in))
                    .filter(IdentityFiles::exist)
                    .findFirst();
        }

        /// Returns the certificate authorities in the `.ca` file beside the client certificate,
        /// which replace this machine's trusted CAs.
        Authority authority(String remote, Consumer<ConfigProblem> problems) {
            var candidates =
                    identity(remote)
                            .map(pair ->
                                    Stream.of(
                                            Path.of(
                                                    pair.certificate()
                                                            .toString()
                                                            .replaceFirst("crt$", "ca"))))
                            .orElseGet(() ->
                                    directories.stream().map(dir -> dir.resolve("client.ca")));
            var file = candidates.filter(Files::exists).findFirst();
            file.ifPresent(found -> read(found, problems));
            return new Authority(file, "");
        }

        private static Optional<IdentityFiles> pairFor(String remote, Path directory) {
            var certificates = directory.resolve("clientcerts");
            return fileFor(remote, certificates, ".crt")
                    .map(file -> IdentityFiles.named(certificates, remote));
        }

        /// Returns the path of a remote's certificate file, such as `servercerts/NAME.crt`. Returns
        /// empty if the remote's name, such as `../x`, would lead out of the given directory.
        private static Optional<Path> fileFor(String remote, Path directory, String suffix) {
            return FileNames.child(directory.normalize(), remote + suffix);
        }

        private static Optional<X509Certificate> read(Path file, Consumer<ConfigProblem> problems) {
            try {
                return Optional.of(PemCertificates.read(file).getFirst());
            } catch (IdentityException.Malformed | IdentityException.UnusableKey e) {
                problems.accept(new ConfigProblem.Malformed(file, text(e)));
            } catch (IdentityException e) {
                problems.accept(new ConfigProblem.Unreadable(file, text(e)));
            }
            return Optional.empty();
        }

        private static String text(IdentityException e) {
            return Objects.requireNonNullElse(e.getMessage(), "");
        }
    }
}
