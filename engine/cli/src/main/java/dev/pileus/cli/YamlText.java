package dev.pileus.cli;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/// Reads and writes the YAML that users see and edit.
public final class YamlText {
    private YamlText() {}

    /// Writes maps, lists and scalars, one entry a line.
    public static String of(Object document) {
        var options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setIndent(2);
        options.setSplitLines(false);
        return new Yaml(new Representer(options), options).dump(document);
    }

    /// Parses a document into maps, lists and scalars; null for an empty one.
    ///
    /// @param resolver determines the types of untagged scalars
    /// @throws YAMLException for every malformed document, and for duplicate keys
    public static @Nullable Object read(String text, Resolver resolver) {
        try {
            return reader(resolver).load(text);
        } catch (IllegalArgumentException | ClassCastException malformedTag) {
            throw new YAMLException(String.valueOf(malformedTag.getMessage()), malformedTag);
        }
    }

    /// Returns a parser that builds only maps, lists and scalars, and rejects duplicate keys.
    ///
    /// @param resolver determines the types of untagged scalars
    public static Yaml reader(Resolver resolver) {
        var options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        options.setMaxAliasesForCollections(10);
        var dumper = new DumperOptions();
        return new Yaml(
                new SafeConstructor(options), new Representer(dumper), dumper, options, resolver);
    }

    /// Returns the message of a parse error as a single line.
    public static String problem(YAMLException e) {
        return String.valueOf(e.getMessage()).replaceAll("\\s+", " ");
    }
}
