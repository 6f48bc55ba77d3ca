package dev.pileus.model.planfile;

import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.settings.SettingChange;
import dev.pileus.model.text.Secrets;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds passwords, tokens and private keys in a request. Plan files must not contain them, since
/// they are shared and committed.
final class RequestSecrets {
    private static final Pattern SECRET_COMPONENT =
            Pattern.compile("(.*_)?(secret|password|passphrase|token|private_key)");

    private RequestSecrets() {}

    /// Returns the name of the first key or component whose value is a secret.
    static Optional<String> find(Object request) {
        return secrets("", request).findFirst();
    }

    private static Stream<String> secrets(String name, @Nullable Object value) {
        return switch (value) {
            case null -> Stream.empty();
            case String text -> isSecret(name, text) ? Stream.of(name) : Stream.empty();
            case SettingChange change when change.isSecret() -> Stream.of(change.key());
            case FieldChange change ->
                    Stream.of(change.before(), change.after())
                            .flatMap(keys ->
                                    Stream.concat(
                                            inSetting(change.field().key(), keys.get("")),
                                            secrets(name, keys)));
            case Optional<?> optional -> secrets(name, optional.orElse(null));
            case Collection<?> items -> items.stream().flatMap(item -> secrets(name, item));
            case Map<?, ?> entries ->
                    entries.entrySet().stream()
                            .flatMap(entry ->
                                    inSetting(String.valueOf(entry.getKey()), entry.getValue()));
            case Record part ->
                    Stream.of(part.getClass().getRecordComponents())
                            .flatMap(component ->
                                    secrets(
                                            RequestMapping.key(component),
                                            RequestMapping.valueOf(component, part)));
            default -> Stream.empty();
        };
    }

    private static Stream<String> inSetting(String key, @Nullable Object value) {
        return value instanceof String text && Secrets.isSecret(key, text)
                ? Stream.of(key)
                : secrets(key, value);
    }

    private static boolean isSecret(String name, String text) {
        return (!text.isEmpty() && SECRET_COMPONENT.matcher(name).matches())
                || Secrets.isSecret("", text);
    }
}
