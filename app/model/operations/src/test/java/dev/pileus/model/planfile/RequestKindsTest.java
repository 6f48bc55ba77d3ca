package dev.pileus.model.planfile;

import static dev.pileus.model.change.SampleImages.incus;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberUpdate;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.definitions.ImageChange;
import dev.pileus.model.definitions.warnings.WarningChange;
import dev.pileus.model.definitions.warnings.WarningRequest;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.members.GroupRequest;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.members.tokens.RevokeTokenRequest;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RequestKindsTest {
    private static final List<InstanceKey> WEB = List.of(new InstanceKey("default", "web"));
    private static final Set<Class<?>> VALUES =
            Set.of(
                    String.class,
                    Instant.class,
                    Duration.class,
                    Path.class,
                    List.class,
                    Map.class,
                    Optional.class);

    static Stream<PlanRequest> forAdministrators() {
        return Stream.of(
                new MemberRequest.Evacuate("m2", EvacuationMode.AUTOMATIC),
                new MemberRequest.Restore("m3", RestoreMode.EVERYTHING, ""),
                new MemberRequest.Remove("m2"),
                new MemberRequest.SetDomain(List.of("m2"), "a"),
                new MemberRequest.AddToGroup(List.of("m2"), "gpu", ""),
                new GroupRequest.Create("gpu", "", List.of()),
                new GroupRequest.Delete("gpu"),
                new WarningRequest(WarningChange.Kind.DELETE, List.of("a1")),
                new RevokeTokenRequest("m4"),
                new DefinitionChange.Define(
                        DefinitionRequest.begun(DefinitionRequest.Kind.POOL, "", "fast", "dir")),
                new DefinitionChange.CreateProject("shop", "", Map.of()),
                new DefinitionChange.Delete(List.of(new Entity.Project("shop"))),
                new DefinitionChange.Delete(List.of(new Entity.StoragePool("fast"))));
    }

    static Stream<PlanRequest> withinAProject() {
        return Stream.of(
                new InstanceRequest.Delete(WEB),
                InstanceRequest.ChangePower.start(WEB),
                new DefinitionChange.Define(
                        DefinitionRequest.begun(
                                DefinitionRequest.Kind.NETWORK, "shop", "net", "ovn")),
                new DefinitionChange.CreateProfile("shop", "web", ""),
                new DefinitionChange.Delete(List.of(new Entity.Profile("shop", "web"))),
                new ImageChange.AddAlias(new Entity.Image("shop", "ab12"), "own"));
    }

    private static Scene scene() {
        return incus().status("Evacuated", "m3").stopped("m1", "web");
    }

    @ParameterizedTest
    @MethodSource("forAdministrators")
    void aRestrictedCertificateIsAnObstacle(PlanRequest request) {
        var plan = Planner.plan(request, PlanFacts.of(scene().restricted().image(), ""));

        assertThat(plan.obstacles())
                .map(Remark::headline)
                .containsExactly(Phrase.of("plan.forbidden"));
        assertThat(plan.sheet(PlanCase.ENGLISH).remarks()).isEqualTo(plan.obstacles());
        assertThat(plan.sheet(PlanCase.ENGLISH).approval().possible()).isFalse();
        PlanCase.assertTranslated(plan);
        assertThat(Planner.plan(request, PlanFacts.of(scene().image(), "")).obstacles())
                .doesNotContainAnyElementsOf(plan.obstacles());
    }

    @ParameterizedTest
    @MethodSource("withinAProject")
    void aRestrictedCertificateMayChangeItsProjects(PlanRequest request) {
        assertThat(
                        Planner.plan(request, PlanFacts.of(scene().restricted().image(), ""))
                                .obstacles())
                .isEmpty();
    }

    @Test
    void requestsHoldOnlyValues() {
        var types = new HashSet<Class<?>>();
        RequestKinds.ALL.forEach(kind -> collect(kind, types));

        assertThat(types)
                .contains(MemberRequest.Evacuate.class, MemberUpdate.class)
                // These two stand for the subject and the content of any registered kind of
                // resource.
                .filteredOn(type -> type != Subject.class && type != Record.class)
                .filteredOn(type ->
                        !type.isRecord()
                                && !type.isSealed()
                                && !type.isEnum()
                                && !type.isPrimitive())
                .isSubsetOf(VALUES);
    }

    private static void collect(Type type, Set<Class<?>> found) {
        if (type instanceof ParameterizedType generic) {
            collect(generic.getRawType(), found);
            Stream.of(generic.getActualTypeArguments())
                    .forEach(argument -> collect(argument, found));
        } else if (type instanceof Class<?> plain && found.add(plain) && !VALUES.contains(plain)) {
            if (plain.isSealed()) {
                Stream.of(plain.getPermittedSubclasses()).forEach(kind -> collect(kind, found));
            } else if (plain.isRecord()) {
                Stream.of(plain.getRecordComponents())
                        .forEach(part -> collect(part.getGenericType(), found));
            }
        }
    }
}
