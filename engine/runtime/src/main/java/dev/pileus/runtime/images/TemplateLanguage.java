package dev.pileus.runtime.images;

import dev.pileus.api.Json;
import dev.pileus.runtime.SeparateJvm;
import io.pebbletemplates.pebble.PebbleEngine;
import io.pebbletemplates.pebble.error.ClassAccessException;
import io.pebbletemplates.pebble.error.PebbleException;
import io.pebbletemplates.pebble.extension.AbstractExtension;
import io.pebbletemplates.pebble.extension.Function;
import io.pebbletemplates.pebble.loader.StringLoader;
import io.pebbletemplates.pebble.template.EvaluationContext;
import io.pebbletemplates.pebble.template.PebbleTemplate;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Renders image templates, which use the Django syntax of LXD and Incus. Pebble shares most of
/// that syntax, and the differences are rewritten. Templates are untrusted: they see only strings
/// and maps and cannot call methods. Those with unbounded cost, such as loops, are rendered in a
/// separate JVM ([TemplateProgram]).
final class TemplateLanguage {
    /// Maximum size of a template in bytes, and of its output in characters.
    static final int LONGEST = 1 << 20;

    private static final Pattern TAG = Pattern.compile("\\{\\{.*?}}|\\{%.*?%}", Pattern.DOTALL);
    private static final Pattern FILTER =
            Pattern.compile("\\|\\s*(\\w+):(\"[^\"]*\"|'[^']*'|[\\w.]+)");
    private static final Pattern ELIF = Pattern.compile("\\{%(-?\\s*)elif\\b");

    /// Maximum length in characters for rendering in this JVM; classifying a longer template could
    /// itself be slow.
    private static final int SHORT = 8192;

    private final PebbleEngine engine =
            new PebbleEngine.Builder()
                    .loader(new StringLoader())
                    .autoEscaping(false)
                    .strictVariables(false)
                    .newLineTrimming(false)
                    .cacheActive(false)
                    .maxRenderedSize(LONGEST)
                    .methodAccessValidator((object, method) -> false)
                    .extension(new Keys())
                    .build();

    /// Matches tags that cannot multiply the output: `{{ a.b|default:"c" }}`, `{% if a == "b" %}`.
    private static final Pattern SIMPLE =
            Pattern.compile(
                    "\\{\\{[^~*{]*}}|\\{%-?\\s*(if|elif|else|endif)\\b[^~*{]*%}", Pattern.DOTALL);

    private static final Pattern CALL = Pattern.compile("(\\w+)\\s*\\(");
    private static final Pattern USED_FILTER = Pattern.compile("\\|\\s*(\\w+)");
    private static final Set<String> HARMLESS =
            Set.of("config_get", "default", "lower", "title", "trim", "upper");

    /// Renders a template, in a separate JVM unless it is short and simple.
    ///
    /// @param values the template's variables; `config` holds what `config_get` looks up
    /// @throws IOException if the template is invalid or exceeds a limit
    String render(String template, Map<String, Object> values) throws IOException {
        return template.length() <= SHORT && isSimple(template)
                ? renderHere(template, values)
                : TemplateProgram.render(template, values);
    }

    private static boolean isSimple(String template) {
        return TAG.matcher(template)
                .results()
                .map(MatchResult::group)
                .allMatch(tag ->
                        SIMPLE.matcher(tag).matches()
                                && Stream.of(CALL, USED_FILTER)
                                        .flatMap(used -> used.matcher(tag).results())
                                        .allMatch(used -> HARMLESS.contains(used.group(1))));
    }

    /// Renders a template in the current JVM, without a time or memory limit.
    String renderHere(String template, Map<String, Object> values) throws IOException {
        var tags = TAG.matcher(template);
        var rewritten = tags.replaceAll(tag -> quoted(rewrite(tag.group())));
        try {
            var text = new StringWriter();
            engine.getLiteralTemplate(rewritten).evaluate(text, values);
            return text.toString();
        } catch (ClassAccessException e) {
            // Pebble's message has the Java signature, which means nothing to a template's author.
            throw new IOException(
                    "A template cannot call methods (line %d)".formatted(e.getLineNumber()), e);
        } catch (PebbleException e) {
            throw new IOException(e.getMessage(), e);
        } catch (RuntimeException e) {
            // Reports the operator failures that Pebble does not wrap, such as a unary plus on
            // text.
            throw new IOException("An expression has a value of the wrong type", e);
        }
    }

    private static String rewrite(String tag) {
        var filters = FILTER.matcher(tag).replaceAll("|$1($2)");
        return ELIF.matcher(filters).replaceFirst("{%$1elseif");
    }

    private static String quoted(String replacement) {
        return Matcher.quoteReplacement(replacement);
    }

    private static final class Keys extends AbstractExtension {
        @Override
        public Map<String, Function> getFunctions() {
            return Map.of("config_get", new ConfigGet());
        }
    }

    /// Implements the template function `config_get("user.user-data", "fallback")`.
    private static final class ConfigGet implements Function {
        @Override
        public List<String> getArgumentNames() {
            return List.of("key", "fallback");
        }

        @Override
        public Object execute(
                Map<String, Object> arguments,
                PebbleTemplate self,
                EvaluationContext context,
                int line) {
            var value =
                    context.getVariable("config") instanceof Map<?, ?> config
                            ? config.get(String.valueOf(arguments.get("key")))
                            : null;
            return Stream.of(value, arguments.get("fallback"))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse("");
        }
    }

    /// Renders one template in a separate JVM.
    static final class TemplateProgram {
        private static final Duration TIMEOUT = Duration.ofSeconds(10);

        private TemplateProgram() {}

        /// The input of the child JVM, sent as JSON.
        private record Task(String template, Map<String, Object> values) {}

        /// Renders a template in a child JVM, with limits on time and memory.
        static String render(String template, Map<String, Object> values) throws IOException {
            var task = Json.mapper().writeValueAsString(new Task(template, values));
            return new String(
                    SeparateJvm.run(TemplateProgram.class, task, TIMEOUT), StandardCharsets.UTF_8);
        }

        /// Reads a [Task] from standard input and writes the rendered text to standard output.
        static void main() throws IOException {
            var task = Json.mapper().readValue(System.in.readAllBytes(), Task.class);
            try {
                var text = new TemplateLanguage().renderHere(task.template(), task.values());
                System.out.write(text.getBytes(StandardCharsets.UTF_8));
                System.out.flush();
            } catch (IOException malformed) {
                System.err.println(malformed.getMessage());
                System.exit(1);
            }
        }
    }
}
