package dev.pileus.model.history;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.resources.CollectionKind;
import dev.pileus.model.resources.ResourceKinds;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The entity that a history entry is about.
///
/// @param project empty for entities that belong to no project
/// @param name the display name; nested entities have a slash, e.g. `pool/volume`
public record HistorySubject(Kind kind, String project, String name) {
    /// The type of the entity.
    public enum Kind {
        MEMBER,
        GROUP,
        INSTANCE,
        IMAGE,
        STORAGE_POOL,
        VOLUME,
        NETWORK,
        PROFILE,
        PROJECT,
        CERTIFICATE,
        WARNING,
        SERVER,
        OTHER
    }

    private static final String MEMBERS = "/1.0/cluster/members/";
    private static final String GROUPS = "/1.0/cluster/groups/";
    private static final String VOLUMES = "/volumes/";
    private static final Pattern PROJECT = Pattern.compile("[?&]project=([\\w.-]+)(?:&|$)");
    private static final int FIRST_SEGMENT = "/1.0/".length();

    private static final Map<String, Kind> COLLECTIONS =
            Map.of(
                    "instances", Kind.INSTANCE,
                    "images", Kind.IMAGE,
                    "storage-pools", Kind.STORAGE_POOL,
                    "networks", Kind.NETWORK,
                    "profiles", Kind.PROFILE,
                    "projects", Kind.PROJECT,
                    "certificates", Kind.CERTIFICATE,
                    "warnings", Kind.WARNING);

    public static HistorySubject member(String name) {
        return new HistorySubject(Kind.MEMBER, "", name);
    }

    static HistorySubject server() {
        return new HistorySubject(Kind.SERVER, "", "");
    }

    /// Returns a subject in the normal form by which events and cluster states are matched: it has
    /// a project if and only if its kind belongs to projects.
    static HistorySubject keyed(Kind kind, String project, String name) {
        return new HistorySubject(
                kind,
                switch (kind) {
                    case INSTANCE, PROFILE, NETWORK, VOLUME, IMAGE ->
                            project.isEmpty() ? InstanceKey.DEFAULT_PROJECT : project;
                    case OTHER ->
                            registered(name)
                                    .filter(one -> !one.isClusterWide())
                                    .map(_ ->
                                            project.isEmpty()
                                                    ? InstanceKey.DEFAULT_PROJECT
                                                    : project)
                                    .orElse("");
                    default -> "";
                },
                name);
    }

    /// Returns the subject of a lifecycle event, normalised to have a project if and only if its
    /// kind belongs to projects.
    static HistorySubject keyed(String source, String project) {
        var named = PROJECT.matcher(source);
        var subject = of(source, named.find() ? named.group(1) : project);
        return keyed(subject.kind(), subject.project(), subject.name());
    }

    /// Parses the entity that a lifecycle event is about from the event's source URL.
    ///
    /// @param source URL of a lifecycle event
    static HistorySubject of(String source, String project) {
        var instance = InstanceKey.ofUrl(source, project);
        if (instance.isPresent()) {
            return new HistorySubject(
                    Kind.INSTANCE, instance.get().project(), instance.get().name());
        }
        var path = path(source);
        if (path.startsWith(MEMBERS)) {
            return member(path.substring(MEMBERS.length()));
        }
        if (path.startsWith(GROUPS)) {
            return new HistorySubject(Kind.GROUP, "", path.substring(GROUPS.length()));
        }
        return path.length() <= FIRST_SEGMENT ? server() : inCollection(path, project);
    }

    static Kind kindOf(String collection) {
        return COLLECTIONS.getOrDefault(collection, Kind.OTHER);
    }

    /// Returns the kind of a resource that is recorded as [Kind#OTHER], with its path as its name.
    static Optional<CollectionKind<?, ?, ?>> registered(String path) {
        return ResourceKinds.COLLECTIONS.stream().filter(kind -> kind.hasPath(path)).findFirst();
    }

    private static HistorySubject inCollection(String path, String project) {
        if (registered(path.substring(FIRST_SEGMENT)).isPresent()) {
            return new HistorySubject(Kind.OTHER, project, path.substring(FIRST_SEGMENT));
        }
        var segments = List.of(path.substring(FIRST_SEGMENT).split("/", 2));
        var kind = kindOf(segments.getFirst());
        var name = segments.size() > 1 ? segments.getLast() : "";
        if (kind == Kind.STORAGE_POOL && name.contains(VOLUMES)) {
            return new HistorySubject(Kind.VOLUME, project, name.replace(VOLUMES + "custom/", "/"));
        }
        return new HistorySubject(kind, project, name);
    }

    private static String path(String source) {
        try {
            var path = new URI(source).getRawPath();
            return path == null
                    ? ""
                    : URLDecoder.decode(path.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (URISyntaxException | IllegalArgumentException unusable) {
            return "";
        }
    }
}
