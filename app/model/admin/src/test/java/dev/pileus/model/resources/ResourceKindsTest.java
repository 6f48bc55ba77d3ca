package dev.pileus.model.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.pileus.api.Product;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.GrantableSubject;
import dev.pileus.model.change.NestedSubject;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.edits.ResourceDeletion;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ResourceKindsTest {
    private static final StockCommands COMMANDS = new StockCommands(Product.INCUS, "");

    static Stream<Arguments> paths() {
        return Stream.of(
                arguments(new Entity.Project("shop"), "/1.0/projects/shop"),
                arguments(new Entity.Profile("default", "shop"), "/1.0/profiles/shop"),
                arguments(new Entity.Network("default", "shop"), "/1.0/networks/shop"),
                arguments(new Entity.StoragePool("shop"), "/1.0/storage-pools/shop"),
                arguments(
                        new Entity.Image("default", "ab12".repeat(16)),
                        "/1.0/images/" + "ab12".repeat(16)));
    }

    @Test
    void everyEntityKindHasAPathInThisTest() {
        assertThat(paths()).hasSize(ResourceKinds.ALL.size() - ResourceKinds.COLLECTIONS.size());
    }

    @ParameterizedTest
    @MethodSource("paths")
    void readsWritesAndDeletesOnlyItsOwnPath(Entity entity, String path) throws Exception {
        var kind = ResourceKinds.of(entity).orElseThrow();
        try (var script = Script.start();
                var client = script.client()) {
            script.answers(path, "{}");
            rewrite(kind, entity, client);
            for (var step :
                    ResourceDeletion.ofEntities(List.of(entity), ClusterDefinitions.NONE, COMMANDS)
                            .steps()) {
                step.task().run(StepContext.detached(client));
            }
            assertThat(script.requests())
                    .map(request -> request.replaceFirst(" \\{.*", ""))
                    .containsExactly("GET " + path, "PUT " + path, "DELETE " + path);
        }
        assertThat(path).startsWith("/1.0/" + kind.descriptor().collection() + "/");
    }

    private static <S extends Subject, U extends Record> void rewrite(
            ResourceKind<S, ?, U> kind, Entity entity, ServerApi server) {
        var subject = kind.descriptor().subject().cast(entity);
        kind.update(server, subject, kind.read(server, subject).value(), "");
    }

    @Test
    void kindsDeclareTheWordsOfEvents() {
        assertThat(ResourceKinds.ALL)
                .map(kind -> kind.eventNoun())
                .contains(
                        "image",
                        "network",
                        "network-acl",
                        "network-forward",
                        "network-load-balancer",
                        "network-peer",
                        "network-sample",
                        "profile",
                        "project",
                        "storage-pool");
    }

    @Test
    void everyCollectionSaysWhichEntitlementsItsSubjectsNeed() {
        for (var kind : ResourceKinds.COLLECTIONS) {
            boolean nested = kind.descriptor().collection().contains("/");
            assertThat(kind.descriptor().subject())
                    .isAssignableTo(nested ? NestedSubject.class : GrantableSubject.class);
            assertThat(kind.isClusterWide()).isFalse();
        }
    }
}
