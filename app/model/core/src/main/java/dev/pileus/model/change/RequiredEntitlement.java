package dev.pileus.model.change;

import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Grant;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.Set;

/// The entitlement that LXD checks for a request, and the grants that imply it according to
/// `lxd/auth/drivers/openfga_model.openfga`. The components are those of a [Grant]; an empty one
/// matches any value.
record RequiredEntitlement(
        String type, String project, String name, String member, String entitlement) {
    private static final RequiredEntitlement SERVER =
            new RequiredEntitlement("server", "", "", "", "can_edit");

    private static final Set<String> CLUSTER_WIDE =
            Set.of("server", "certificate", "project", "storage_pool");
    private static final Set<String> OF_EVERY_TYPE = Set.of("can_create", "can_edit", "can_delete");
    private static final Set<String> OF_USER =
            Set.of("can_access_console", "can_exec", "can_access_files");

    /// Returns what a right needs on one subject; empty if that is nothing or unknown.
    static Optional<RequiredEntitlement> of(Right right, Subject subject) {
        if (right == Right.ADMINISTER) {
            return Optional.of(SERVER);
        }
        return switch (subject) {
            case NestedSubject nested -> of(Right.EDIT, nested.parent());
            case GrantableSubject own -> on(own.entityType(), own.project(), own.name(), right);
            case Entity.Member _, Entity.ExpectedMember _, Entity.Group _, Entity.Warning _ ->
                    Optional.of(SERVER);
            case Entity.Certificate(var fingerprint) -> on("certificate", "", fingerprint, right);
            case Entity.Instance(var project, var name) -> on("instance", project, name, right);
            case Entity.Image(var project, var fingerprint) ->
                    right == Right.ADD_ALIAS || right == Right.REMOVE_ALIAS
                            ? on("image_alias", project, "", right)
                            : on("image", project, fingerprint, right);
            case Entity.Volume(var pool, var project, var name, var location) ->
                    Optional.of(
                            new RequiredEntitlement(
                                    "storage_volume",
                                    project,
                                    pool + "/volumes/custom/" + name,
                                    location,
                                    right.entitlement));
            case Entity.Network(var project, var name) -> on("network", project, name, right);
            case Entity.Profile(var project, var name) -> on("profile", project, name, right);
            case Entity.Project(var name) -> on("project", "", name, right);
            case Entity.StoragePool(var name) -> on("storage_pool", "", name, right);
            default -> Optional.empty();
        };
    }

    private static Optional<RequiredEntitlement> on(
            String type, String project, String name, Right right) {
        return Optional.of(new RequiredEntitlement(type, project, name, "", right.entitlement));
    }

    boolean isClusterWide() {
        return CLUSTER_WIDE.contains(type);
    }

    /// Returns whether the plans of such changes rely on the settings or on all instances.
    boolean needsCompleteView() {
        return equals(SERVER) || type.equals("certificate");
    }

    boolean isMetBy(Grant grant) {
        if (grant.type().equals(type)) {
            return matches(project, grant.project())
                    && matches(name, grant.name())
                    && matches(member, grant.member())
                    && isImpliedOnEntity(grant.entitlement());
        }
        var granted = grant.entitlement();
        return switch (grant.type()) {
            case "server" ->
                    granted.equals("admin")
                            || (isClusterWide()
                                    ? isImpliedOnParent(granted)
                                    : granted.equals("project_manager")
                                            || granted.equals("can_edit_projects"));
            case "project" ->
                    !isClusterWide()
                            && matches(project, grant.project())
                            && (granted.equals("operator") || isImpliedOnParent(granted));
            default -> false;
        };
    }

    private boolean isImpliedOnEntity(String granted) {
        return switch (granted) {
            case "admin" -> true;
            case "operator" -> !OF_EVERY_TYPE.contains(entitlement);
            case "user" -> OF_USER.contains(entitlement);
            default -> granted.equals(entitlement);
        };
    }

    private boolean isImpliedOnParent(String granted) {
        return granted.equals(onParent())
                || granted.equals(
                        type.equals("certificate") ? "permission_manager" : type + "_manager");
    }

    /// Returns the entitlement on the project or server that covers all entities of this type.
    private String onParent() {
        var plural =
                switch (type) {
                    case "certificate" -> "identities";
                    case "image_alias" -> "image_aliases";
                    default -> type + "s";
                };
        if (OF_EVERY_TYPE.contains(entitlement)) {
            return entitlement + "_" + plural;
        }
        return (type.equals("instance") ? "can_operate_" : "can_edit_") + plural;
    }

    private static boolean matches(String required, String granted) {
        return required.isEmpty() || granted.isEmpty() || required.equals(granted);
    }

    /// Says what is missing, in the words of `lxc auth group permission add`.
    Phrase lack() {
        if (!name.isEmpty() && !entitlement.equals("can_create")) {
            return Phrase.of(
                    "plan.rights.entity", entitlement, name.substring(name.lastIndexOf('/') + 1));
        }
        if (isClusterWide()) {
            return Phrase.of("plan.rights.server", equals(SERVER) ? entitlement : onParent());
        }
        return project.isEmpty()
                ? Phrase.of("plan.rights.anyProject", onParent())
                : Phrase.of("plan.rights.project", onParent(), project);
    }
}
