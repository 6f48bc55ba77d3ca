package dev.pileus.model.backup.run;

import dev.pileus.api.Project;
import dev.pileus.api.Server;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupOmission.Reason;
import dev.pileus.model.cluster.IdentityView;
import dev.pileus.model.cluster.server.Capabilities;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides whether an identity sees all that a scope needs, since servers filter their lists
/// without saying so.
final class BackupAccess {
    private BackupAccess() {}

    /// What an identity sees.
    ///
    /// @param mayMiss whether lists may lack entities of a project, or of any for `""`
    record View(boolean seesSettings, Predicate<String> mayMiss) {
        /// Returns the labels of the volumes that hidden instances may write to. Servers filter
        /// `used_by` too, and any project may share the volumes of the default one.
        Set<String> obscured(List<BackupCandidate> candidates) {
            return candidates.stream()
                    .filter(one -> one.kind() == BackupItem.Kind.VOLUME && !one.isIso())
                    .filter(one ->
                            mayMiss.test(
                                    one.project().equals(Project.DEFAULT) ? "" : one.project()))
                    .map(BackupCandidate::label)
                    .collect(Collectors.toSet());
        }
    }

    /// Records a partial view, or else settings that are hidden.
    static View check(ServerApi api, Server server, ScopeContents inventory, SurveyReads reads) {
        var method = server.authUserMethod();
        boolean remote =
                method.isEmpty()
                        ? api.firstEndpoint() instanceof Endpoint.Https
                        : !method.equals("unix");
        var keys = server.config().keySet();
        // Servers show their addresses only to administrators.
        boolean hidden =
                remote
                        && !keys.contains("core.https_address")
                        && !keys.contains("cluster.https_address");
        var mayMiss =
                reads.get("auth/identities/current", () -> IdentityView.read(api, server))
                        .filter(view -> view.extent() != IdentityView.Extent.BY_CERTIFICATE)
                        .<Predicate<String>>map(view -> view::mayMiss)
                        .orElseGet(() -> withoutGrants(server, inventory, hidden));
        boolean scripted = remote && keys.contains("authorization.scriptlet");
        if (scripted
                || needed(inventory).anyMatch(mayMiss.or(name -> isUnlisted(name, inventory)))) {
            reads.omit(Reason.PARTIAL_VIEW, "", "");
        } else if (hidden || mayMiss.test(Project.DEFAULT)) {
            reads.omit(Reason.SETTINGS_HIDDEN, "", "");
        }
        return new View(!hidden, mayMiss.or(_ -> scripted));
    }

    /// Returns the projects that hold the scope's instances, volumes and profiles; `""` stands for
    /// all, which include the default project.
    private static Stream<String> needed(ScopeContents inventory) {
        var asked = inventory.scope().projects();
        return asked.isEmpty()
                ? Stream.of("", Project.DEFAULT)
                : Stream.concat(
                        asked.stream(),
                        Stream.of("features.profiles", "features.storage.volumes")
                                .flatMap(feature -> inventory.owners(feature).stream()));
    }

    /// Every server has the default project, so a list without it is filtered.
    private static boolean isUnlisted(String project, ScopeContents inventory) {
        return project.equals(Project.DEFAULT) && !inventory.hasProject(project);
    }

    /// A restricted certificate sees its projects whole, unless the server may have an
    /// authorization scriptlet, which it would not show. Other identities may lack anything.
    private static Predicate<String> withoutGrants(
            Server server, ScopeContents inventory, boolean hidden) {
        boolean byProject =
                Set.of("", "tls").contains(server.authUserMethod())
                        && !Capabilities.of(server).access().hasAuthorizationScriptlet();
        return project -> hidden && !(byProject && inventory.hasProject(project));
    }
}
