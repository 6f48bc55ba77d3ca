package dev.pileus.model.planfile;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.api.yaml.YamlException;
import dev.pileus.api.yaml.YamlNode;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.api.yaml.YamlWriter;
import dev.pileus.base.DurableFiles;
import dev.pileus.base.Sha256;
import dev.pileus.model.resources.edits.YamlDocument;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/// Writes and reads plan files. A checksum of the values detects edits and truncation, and ignores
/// line ends, comments, quoting and the order of keys. It is not a signature.
public final class PlanFormat {

    private static final String VERSION_KEY = "pileus_plan";
    private static final String PLAN_KEY = "plan";
    private static final String CHECKSUM_KEY = "checksum";
    private static final String HEADER =
            "# Run this plan with: pileus apply FILE\n# An edited file is refused.\n";

    private PlanFormat() {}

    /// Writes a plan file atomically, readable only by its owner.
    public static void save(SavedPlan plan, Path file) throws PlanFileException {
        var text = text(plan);
        try {
            if (Files.exists(file) && !Files.isRegularFile(file)) {
                // Refuses anything but a regular file, since the atomic rename would replace a
                // device or a pipe.
                throw new PlanFileException(
                        Phrase.of(
                                "planfile.unwritable",
                                file.toString(),
                                Phrase.of("planfile.io.notAFile")));
            }
            DurableFiles.write(Files.exists(file) ? file.toRealPath() : file, text, "rw-------");
        } catch (IOException unwritable) {
            throw new PlanFileException(
                    Phrase.of("planfile.unwritable", file.toString(), reason(unwritable)));
        }
    }

    /// Serialises a plan to the YAML text of a plan file, with its checksum.
    ///
    /// @throws PlanFileException if the text exceeds the size limit for loading a plan file
    public static String text(SavedPlan plan) throws PlanFileException {
        return text(plan, YamlWriter::write);
    }

    /// Returns the same plan and checksum in ASCII, which survives a pipe in any code page.
    public static String asciiText(SavedPlan plan) throws PlanFileException {
        return text(plan, YamlWriter::writeAscii);
    }

    private static String text(SavedPlan plan, Function<Object, String> writer)
            throws PlanFileException {
        var document = new LinkedHashMap<String, Object>();
        document.put(VERSION_KEY, FormatVersions.of(RequestMapping.nameOf(plan.request())));
        document.put(PLAN_KEY, Objects.requireNonNull(RequestMapping.write(plan, plan.getClass())));
        var body = writer.apply(document);
        try {
            var text =
                    HEADER
                            + body
                            + YamlWriter.write(
                                    Map.of(CHECKSUM_KEY, checksum(YamlReader.read(body))));
            YamlReader.read(text);
            return text;
        } catch (YamlException tooLarge) {
            throw new PlanFileException(Phrase.of("planfile.unsaved.large", YamlReader.LIMIT_MIB));
        }
    }

    /// Reads and verifies a plan file; stops reading soon after the size limit for plans.
    public static SavedPlan open(Path file) throws PlanFileException {

        var name = file.toString();
        try (var input = Files.newInputStream(file)) {
            return plan(name, YamlReader.read(input));
        } catch (YamlException malformed) {
            var fault = YamlDocument.words(malformed.fault(), malformed.path());
            throw new PlanFileException(
                    malformed.line() > 0
                            ? Phrase.of(
                                    "planfile.malformed.line",
                                    name,
                                    fault,
                                    String.valueOf(malformed.line()))
                            : Phrase.of("planfile.malformed", name, fault));
        } catch (IOException unreadable) {
            var why =
                    Files.isDirectory(file)
                            ? Phrase.of("planfile.io.notAFile")
                            : reason(unreadable);
            throw new PlanFileException(Phrase.of("planfile.unreadable", name, why));
        }
    }

    private static SavedPlan plan(String name, YamlNode document) throws PlanFileException {
        var version =
                document.isMap() && document.get(VERSION_KEY).isScalar()
                        ? document.get(VERSION_KEY).text()
                        : "";
        if (!version.matches("[1-9]\\d*")) {
            throw new PlanFileException(Phrase.of("planfile.notAPlan", name));
        }
        if (version.length() > 9 || Integer.parseInt(version) > FormatVersions.NEWEST) {
            throw new PlanFileException(
                    Phrase.of("planfile.newer", name, version, FormatVersions.NEWEST));
        }
        var written = document.get(CHECKSUM_KEY).text();
        var computed = checksum(document);
        if (!written.equals(computed)) {
            throw new PlanFileException(
                    Phrase.of(
                            written.length() < computed.length()
                                    ? "planfile.cutOff"
                                    : "planfile.edited",
                            name));
        }
        try {
            var plan = (SavedPlan) RequestMapping.read(document.get(PLAN_KEY), SavedPlan.class);
            var request = RequestMapping.nameOf(plan.request());
            if (FormatVersions.of(request) != Integer.parseInt(version)) {
                throw new PlanFileException(Phrase.of("planfile.unknownName", name, request));
            }
            var _ = plan.request().subject(); // throws for an empty selection
            return plan;
        } catch (RequestMapping.UnknownNameException unknown) {
            throw new PlanFileException(
                    Phrase.of("planfile.unknownName", name, String.valueOf(unknown.getMessage())));
        } catch (RuntimeException invalid) {
            throw new PlanFileException(
                    Phrase.of("planfile.invalid", name, String.valueOf(invalid.getMessage())));
        }
    }

    /// Returns a hash that identifies a plan in all copies of its file, and stays the same in later
    /// releases.
    static String id(SavedPlan plan) {
        var type = RequestMapping.nameOf(plan.request());
        return sha256(
                String.join(
                        "\n",
                        plan.cluster().certificate(),
                        plan.savedAt().toString(),
                        type,
                        plan.title()));
    }

    static String checksum(YamlNode document) {
        var entries = new TreeMap<>(document.entries());
        entries.remove(CHECKSUM_KEY);
        var canonical = new StringBuilder();
        append(entries, canonical);
        return "sha256-" + sha256(canonical.toString());
    }

    private static void append(Map<String, YamlNode> sorted, StringBuilder canonical) {
        canonical.append('{');
        sorted.forEach((key, value) -> {
            canonical.append(key.length()).append(':').append(key);
            append(value, canonical);
        });
        canonical.append('}');
    }

    private static void append(YamlNode node, StringBuilder canonical) {
        if (node.isMap()) {
            append(new TreeMap<>(node.entries()), canonical);
        } else if (node.isList()) {
            canonical.append('[');
            node.items().forEach(item -> append(item, canonical));
            canonical.append(']');
        } else {
            canonical.append(node.isNull() ? "~" : node.text().length() + ":" + node.text());
        }
    }

    private static String sha256(String text) {
        return Sha256.hex(text.getBytes(UTF_8));
    }

    /// Explains a failed file access; the JDK's message is often only the path.
    static Phrase reason(IOException failure) {
        return switch (failure) {
            case NoSuchFileException _ -> Phrase.of("planfile.io.missing");
            case AccessDeniedException _ -> Phrase.of("planfile.io.denied");
            case FileSystemException other when other.getReason() != null ->
                    Phrase.verbatim(other.getReason());
            default ->
                    Phrase.verbatim(
                            Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
        };
    }
}
