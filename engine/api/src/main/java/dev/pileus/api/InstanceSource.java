package dev.pileus.api;

import java.util.Map;

/// What a new instance is made from.
///
/// @param type `image`, `copy`, `migration` or `none`
/// @param alias of an image
/// @param fingerprint of an image, or a prefix of it
/// @param properties select an image instead of an alias
/// @param server URL of the remote image server; empty for a local image
/// @param source an instance, or `INSTANCE/SNAPSHOT`, to copy
/// @param project of the source; empty for that of the new instance
/// @param instanceOnly whether to copy without snapshots
/// @param certificate of the remote server, as PEM, if no trusted CA signed it
/// @param secret grants access to a private image on the remote server
/// @param refreshExcludeOlder whether a refresh omits snapshots older than the target's newest
public record InstanceSource(
        String type,
        String alias,
        String fingerprint,
        Map<String, String> properties,
        String server,
        String protocol,
        String source,
        String project,
        boolean live,
        boolean instanceOnly,
        boolean containerOnly,
        boolean refresh,
        String certificate,
        String secret,
        boolean refreshExcludeOlder) {
    public static final InstanceSource NONE = of("none", "", "", "", "", "");

    public InstanceSource {
        type = Absent.text(type);
        alias = Absent.text(alias);
        fingerprint = Absent.text(fingerprint);
        properties = Absent.map(properties);
        server = Absent.text(server);
        protocol = Absent.text(protocol);
        source = Absent.text(source);
        project = Absent.text(project);
        certificate = Absent.text(certificate);
        secret = Absent.text(secret);
    }

    public InstanceSource(
            String type,
            String alias,
            String fingerprint,
            Map<String, String> properties,
            String server,
            String protocol,
            String source,
            String project,
            boolean live,
            boolean instanceOnly,
            boolean containerOnly,
            boolean refresh,
            String certificate,
            String secret) {
        this(
                type,
                alias,
                fingerprint,
                properties,
                server,
                protocol,
                source,
                project,
                live,
                instanceOnly,
                containerOnly,
                refresh,
                certificate,
                secret,
                false);
    }

    /// Returns a source for the local image with this alias.
    public static InstanceSource image(String alias) {
        return of("image", alias, "", "", "", "");
    }

    /// Returns a source for the local image with this fingerprint.
    ///
    /// @param fingerprint complete, or a prefix
    public static InstanceSource fingerprint(String fingerprint) {
        return of("image", "", fingerprint, "", "", "");
    }

    /// Returns a source for an image on a public simplestreams server.
    ///
    /// @param server its URL
    public static InstanceSource published(String alias, String server) {
        return of("image", alias, "", server, "", "");
    }

    /// Returns a source that copies an instance.
    ///
    /// @param project that of the instance to copy
    public static InstanceSource copy(String instance, String project) {
        return of("copy", "", "", "", instance, project);
    }

    /// Returns a source that copies an instance, or sends only its changes if the copy exists.
    public static InstanceSource refresh(String instance, String project) {
        return new InstanceSource(
                "copy", "", "", Map.of(), "", "", instance, project, false, false, false, true, "",
                "");
    }

    private static InstanceSource of(
            String type,
            String alias,
            String fingerprint,
            String server,
            String source,
            String project) {
        return new InstanceSource(
                type,
                alias,
                fingerprint,
                Map.of(),
                server,
                server.isEmpty() ? "" : "simplestreams",
                source,
                project,
                false,
                false,
                false,
                false,
                "",
                "");
    }

    /// Returns whether the source is an image on a remote server.
    public boolean isElsewhere() {
        return type.equals("image") && !server.isEmpty();
    }

    /// Converts this to the source of a `POST /1.0/images` request that pulls the image.
    public NewImage.Source image() {
        return new NewImage.Source(
                "image",
                "",
                "pull",
                server,
                protocol,
                certificate,
                secret,
                alias,
                fingerprint,
                project,
                "",
                "");
    }

    /// Describes the source without the image secret and the login of a registry, so that it is
    /// safe to log.
    @Override
    public String toString() {
        var address = server.replaceFirst("://.*@", "://");
        return "InstanceSource[" + type + " " + address + fingerprint + alias + source + "]";
    }

    /// Returns whether a copy omits the snapshots.
    public boolean withoutSnapshots() {
        return instanceOnly || containerOnly;
    }
}
