package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import dev.pileus.cloud.RemoteName;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.MessageHandlers;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Compares the keys and constants of stored files, of messages between members and of calls
/// between hosts with those of the latest release. They derive from Java names, so a renamed record
/// component or enum constant needs its former name in `@JsonProperty`.
@AnalyzeClasses(packages = "dev.pileus", importOptions = ImportOption.DoNotIncludeTests.class)
class StoredNamesTest {
    private static final String LIST = "released-names.txt";

    /// Each line holds a name for the list and the type that is stored.
    private static final String STORED =
            """
            applied-plan AppliedPlans$RunRecord
            backup-definitions BackupDefinitions
            backup-holding JournalFile$Holding
            backup-journal JournalFile$Content
            backup-manifest BackupManifest
            backup-settings SavedSettings
            backup-tests ProofResults$Content
            check-code health.CheckCode
            check-severity health.Severity
            cloud-osd OsdRecord
            cloud-reply WireJson$Reply
            cloud-request WireJson$Request
            cloud-setup SetupFile$Stored
            cluster-registry ClusterRegistry$Content
            copy-offer CopyOffer
            copy-record CopyRecord
            history-change RecordedEntry$ValueChange
            history-content RecordedEntry$Content
            history-ending RecordedPeriod$Ending
            history-presence RecordedMember$Presence
            history-subject HistorySubject$Kind
            history-tone text.Tone
            host-settings HostSettingsFile$Saved
            join-journal JoinJournal$Entry
            pause-mark PauseMark
            raft-role raft.RaftRole
            restic-access ResticAccess$Saved
            restic-drafts DraftJournal$Content
            restic-notes ResticNotes$Listed
            restore-journal RestoreJournal$Entry
            run RunState
            run-progress RunProgress$Stage
            staged-export StagedExports$Note
            takeover-stage Takeover$Stage
            unasked-stops UnaskedStopFile$Content
            unread-part UnreadPart$Part
            volume-kind VolumeName$Kind
            work-record WorkRecord
            """;

    private final Set<String> names = new TreeSet<>();
    private final Set<Class<?>> enclosing = new HashSet<>();

    /// Also writes the current list to `target`, for the next release.
    @ArchTest
    void keepsTheReleasedNames(JavaClasses classes) throws IOException {
        STORED.lines()
                .map(line -> line.split(" ", 2))
                .forEach(words -> add(words[0], find(classes, words[1])));
        for (var type : classes) {
            if (type.isRecord() && type.isAssignableTo(Message.class)) {
                addMessage(type.reflect());
            }
            type.getMethods().stream()
                    .filter(method -> method.isAnnotatedWith(RemoteName.class))
                    .forEach(method -> addCall(method.reflect()));
        }
        Files.write(Path.of("target", LIST), names);

        var released = new TreeSet<>(Files.readAllLines(Path.of("src/test", LIST)));
        assertThat(released).isNotEmpty();
        released.removeAll(names);
        assertThat(released).as("released names that are gone").isEmpty();
    }

    private static Class<?> find(JavaClasses classes, String name) {
        var found = classes.stream().filter(type -> type.getName().endsWith("." + name)).toList();
        assertThat(found).map(JavaClass::getName).as(name).hasSize(1);
        return found.getFirst().reflect();
    }

    private void addMessage(Class<?> message) {
        var path = "message " + MessageHandlers.name(message);
        add(path, message);
        Stream.of(message.getGenericInterfaces())
                .filter(ParameterizedType.class::isInstance)
                .forEach(withAnswer -> add(path + " ->", withAnswer));
    }

    private void addCall(Method method) {
        var path = "call " + method.getAnnotation(RemoteName.class).value();
        Stream.of(method.getGenericParameterTypes()).forEach(parameter -> add(path, parameter));
        add(path + " ->", method.getGenericReturnType());
    }

    private void add(String path, Type type) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(argument -> add(path, argument));
        } else if (type instanceof Class<?> own && hasOwnNames(own) && enclosing.add(own)) {
            addParts(path, own);
            enclosing.remove(own);
        } else {
            names.add(path);
        }
    }

    /// The contract tests pin the types of the REST API.
    private static boolean hasOwnNames(Class<?> type) {
        var name = type.getName();
        return name.startsWith("dev.pileus.") && !name.startsWith("dev.pileus.api.");
    }

    private void addParts(String path, Class<?> type) {
        if (type.isEnum()) {
            Stream.of(type.getFields())
                    .filter(Field::isEnumConstant)
                    .forEach(constant -> names.add(path + "=" + name(constant)));
        } else if (type.isSealed()) {
            Stream.of(type.getPermittedSubclasses()).forEach(permitted -> add(path, permitted));
        } else if (type.isRecord() && type.getRecordComponents().length > 0) {
            Stream.of(type.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .forEach(field -> add(path + " " + name(field), field.getGenericType()));
        } else {
            names.add(path);
        }
    }

    private static String name(Field field) {
        var property = field.getAnnotation(JsonProperty.class);
        return property == null || property.value().isEmpty() ? field.getName() : property.value();
    }
}
