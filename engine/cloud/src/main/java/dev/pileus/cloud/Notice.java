package dev.pileus.cloud;

import java.text.MessageFormat;
import java.util.List;
import java.util.Locale;
import java.util.MissingResourceException;
import java.util.ResourceBundle;

/// A message for the administrator, held as a resource bundle key with arguments so that it is
/// localized only where it is displayed.
///
/// @param key names a pattern in a bundle of this package; the part before the first dot is the
///   bundle's name
/// @param arguments strings and numbers, as [MessageFormat] takes them
/// @param subject the server that the message is about, if its text does not name it; else empty
public record Notice(Level level, String key, List<Object> arguments, String subject) {
    private static final String BUNDLES = "dev.pileus.cloud.";

    public Notice {
        arguments = List.copyOf(arguments);
    }

    public Notice(Level level, String key, List<Object> arguments) {
        this(level, key, arguments, "");
    }

    /// How much a notice matters, in rising order.
    public enum Level {
        INFO,
        WARNING,
        /// A problem that prevents the action that was checked or attempted.
        ERROR
    }

    public static Notice info(String key, Object... arguments) {
        return new Notice(Level.INFO, key, List.of(arguments));
    }

    public static Notice warning(String key, Object... arguments) {
        return new Notice(Level.WARNING, key, List.of(arguments));
    }

    public static Notice error(String key, Object... arguments) {
        return new Notice(Level.ERROR, key, List.of(arguments));
    }

    /// Returns whether any of the notices prevents the action.
    public static boolean anyError(List<Notice> notices) {
        return notices.stream().anyMatch(Notice::isError);
    }

    /// Returns this message with a server's name before it.
    public Notice about(String server) {
        var both =
                server.isEmpty() || subject.isEmpty() ? server + subject : server + ": " + subject;
        return new Notice(level, key, arguments, both);
    }

    public boolean isError() {
        return level == Level.ERROR;
    }

    /// Returns the message in English.
    public String text() {
        return text(Locale.ENGLISH);
    }

    /// Returns the message in Japanese if `locale` is Japanese, else in English. An unknown key,
    /// such as one from a later version, is shown as it is with its arguments.
    public String text(Locale locale) {
        return (subject.isEmpty() ? "" : subject + ": ") + sentence(locale);
    }

    private String sentence(Locale locale) {
        var language = locale.getLanguage().equals("ja") ? Locale.JAPANESE : Locale.ROOT;
        try {
            var bundle =
                    ResourceBundle.getBundle(BUNDLES + key.replaceFirst("\\..*", ""), language);
            return new MessageFormat(bundle.getString(key), locale).format(arguments.toArray());
        } catch (MissingResourceException | IllegalArgumentException unknown) {
            return key + " " + arguments;
        }
    }
}
