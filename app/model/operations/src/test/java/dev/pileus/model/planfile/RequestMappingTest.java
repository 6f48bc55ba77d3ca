package dev.pileus.model.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.yaml.YamlReader;
import dev.pileus.api.yaml.YamlWriter;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.trust.IdentityPem;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RequestMappingTest {
    /// Returns the requests of format 1.
    static Stream<Class<?>> requests() {
        return RequestMapping.cases(PlanRequest.class)
                .filter(type -> FormatVersions.of(RequestMapping.typeName(type)) == 1);
    }

    @ParameterizedTest
    @MethodSource("requests")
    void everyRequestIsReadAsItWasWritten(Class<?> type) {
        var sample = Map.of(RequestMapping.typeName(type), sample(type));

        var request =
                RequestMapping.read(YamlReader.read(YamlWriter.write(sample)), PlanRequest.class);
        var written =
                YamlWriter.write(
                        Objects.requireNonNull(RequestMapping.write(request, PlanRequest.class)));

        assertThat(request).isInstanceOf(type);
        assertThat(RequestMapping.read(YamlReader.read(written), PlanRequest.class))
                .isEqualTo(request);
    }

    @Test
    void writesTheTagsOfABackupOnlyIfItHasAny() {
        var tagged = new BackupScope(List.of(), List.of(), List.of("db"));

        assertThat(RequestMapping.write(tagged, BackupScope.class))
                .isEqualTo(
                        Map.of("projects", List.of(), "names", List.of(), "tags", List.of("db")));
        assertThat(RequestMapping.write(BackupScope.EVERYTHING, BackupScope.class))
                .isEqualTo(Map.of("projects", List.of(), "names", List.of()));
    }

    /// Saved files use these names. Renaming a request, a component or a constant needs a new
    /// format version; add the names of a new one to the list.
    @Test
    void namesStayAsTheyWereReleased() throws IOException {
        var names = new TreeSet<String>();
        requests().forEach(type -> collect(RequestMapping.typeName(type), type, names));
        RequestMapping.cases(Entity.class)
                .forEach(type -> collect("entity." + RequestMapping.typeName(type), type, names));

        assertThat(names)
                .containsAll(Files.readAllLines(Path.of("src/test/resources/planfile/names.txt")));
        assertThat(
                        RequestMapping.cases(PlanRequest.class)
                                .map(type -> RequestMapping.typeName(type)))
                .doesNotHaveDuplicates();
    }

    @Test
    void readsAPoolThatWasSavedWithoutUnreadMembers() {
        var saved = YamlReader.read("{kind: pool, name: fast, type: zfs, corrects: true}");

        assertThat(RequestMapping.read(saved, DefinitionRequest.class))
                .isEqualTo(DefinitionRequest.begun(DefinitionRequest.Kind.POOL, "", "fast", "zfs"));
    }

    @Test
    void findsAPrivateKey() {
        assertThat(RequestSecrets.find(new IdentityPem("", "-----BEGIN PRIVATE KEY-----\n")))
                .contains("key");
    }

    record Profiles(@Nullable List<String> names) {}

    /// To a server, no list of profiles means the default profile, and an empty one none.
    @Test
    void keepsNullApartFromEmpty() {
        for (var value : List.of(new Profiles(null), new Profiles(List.of()))) {
            var text =
                    YamlWriter.write(
                            Objects.requireNonNull(RequestMapping.write(value, Profiles.class)));
            assertThat(RequestMapping.read(YamlReader.read(text), Profiles.class)).isEqualTo(value);
        }
    }

    static void collect(String path, Type type, Set<String> names) {
        var raw = RequestMapping.raw(type);
        if (type instanceof ParameterizedType generic) {
            collect(path, List.of(generic.getActualTypeArguments()).getLast(), names);
        } else if (raw.isEnum()) {
            Stream.of(raw.getEnumConstants())
                    .forEach(one -> names.add(path + "=" + RequestMapping.name((Enum<?>) one)));
        } else if (raw.isRecord()) {
            Stream.of(raw.getRecordComponents())
                    .forEach(one ->
                            collect(
                                    path + " " + RequestMapping.key(one),
                                    one.getGenericType(),
                                    names));
        } else {
            names.add(path);
        }
    }

    /// Returns the YAML form of a value in which nothing is empty.
    private static Object sample(Type type) {
        var raw = RequestMapping.raw(type);
        if (type instanceof ParameterizedType generic) {
            var element = sample(List.of(generic.getActualTypeArguments()).getLast());
            return raw == Optional.class
                    ? element
                    : raw == Map.class ? Map.of("user.a", element) : List.of(element);
        }
        if (raw.isEnum()) {
            return RequestMapping.name((Enum<?>) List.of(raw.getEnumConstants()).getLast());
        }
        if (raw.isSealed()) {
            var last = RequestMapping.cases(raw).toList().getLast();
            return Map.of(RequestMapping.typeName(last), sample(last));
        }
        if (raw.isRecord()) {
            var components = new LinkedHashMap<String, Object>();
            Stream.of(raw.getRecordComponents())
                    .forEach(one ->
                            components.put(RequestMapping.key(one), sample(one.getGenericType())));
            return components;
        }
        return Map.<Class<?>, Object>of(
                        boolean.class,
                        true,
                        int.class,
                        7,
                        Integer.class,
                        7,
                        long.class,
                        7,
                        Instant.class,
                        "2026-11-20T15:42:10.123456789Z",
                        Duration.class,
                        "PT7S")
                .getOrDefault(raw, "0a".repeat(32));
    }
}
