package dev.pileus.model.text;

import dev.pileus.base.Sizes;
import java.text.MessageFormat;
import java.text.NumberFormat;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Locale;
import java.util.Map;
import java.util.MissingResourceException;
import java.util.ResourceBundle;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The localized texts of one language. A key begins with its feature (`shell.search`), which names
/// the bundle (`i18n/shell.properties`, `i18n/shell_ja.properties`). Every text is a
/// [MessageFormat] pattern. Thread-safe.
public final class Messages {
    private static final Logger LOG = LoggerFactory.getLogger(Messages.class);
    private static final ResourceBundle.Control ENGLISH_WHEN_MISSING =
            ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES);

    private final Language language;
    private final boolean symbolic;
    private final Moments moments;
    private final Quantities quantities;
    private final Map<String, ResourceBundle> bundles = new ConcurrentHashMap<>();
    private final Map<String, MessageFormat> formats = new ConcurrentHashMap<>();

    /// Caches texts without arguments by key, since tables request the same few for every row.
    private final Map<String, String> constants = new ConcurrentHashMap<>();

    /// Creates the texts of a language.
    ///
    /// @param clock supplies the current time and the time zone for formatting
    public Messages(Language language, Clock clock) {
        this(language, clock, false);
    }

    private Messages(Language language, Clock clock, boolean symbolic) {
        this.language = language;
        this.symbolic = symbolic;
        this.moments = new Moments(this, clock);
        this.quantities = new Quantities(language.locale(), symbolic);
    }

    /// Returns messages that are meant for comparison, not for display: each text is its key with
    /// its arguments, and times of day, percentages and byte counts are `*`.
    public static Messages symbolic() {
        return new Messages(Language.ENGLISH, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC), true);
    }

    boolean isSymbolic() {
        return symbolic;
    }

    public Language language() {
        return language;
    }

    /// Returns the formatter for dates, times of day and durations.
    public Moments moments() {
        return moments;
    }

    /// Returns the formatter for numbers, percentages and byte counts.
    public Quantities quantities() {
        return quantities;
    }

    /// Formats the text of a key. If the key is missing, logs an error and returns the key; tests
    /// check that none is missing.
    public String text(String key, Object... arguments) {
        if (symbolic) {
            return arguments.length == 0 ? key : key + Arrays.toString(arguments);
        }
        try {
            return arguments.length == 0
                    ? constants.computeIfAbsent(key, this::format)
                    : format(key, arguments);
        } catch (MissingResourceException missing) {
            LOG.error("No text for {}", key, missing);
            return key;
        }
    }

    public String text(Phrase phrase) {
        return phrase.in(this);
    }

    /// Returns this language's form of an English separator; an unknown one stays as it is.
    String separator(String english) {
        if (symbolic) {
            return english;
        }
        return switch (english) {
            case ", " -> text("shell.comma");
            case "; " -> text("shell.semicolon");
            default -> english;
        };
    }

    /// Returns all texts as one bundle, for FXML (`%shell.search`).
    public ResourceBundle bundle() {
        return new EveryBundle(this);
    }

    boolean has(String key) {
        try {
            return bundle(feature(key)).containsKey(key);
        } catch (MissingResourceException missing) {
            return false;
        }
    }

    private String format(String key, Object... arguments) {
        var format =
                formats.computeIfAbsent(
                        key,
                        _ ->
                                new MessageFormat(
                                        bundle(feature(key)).getString(key), language.locale()));
        synchronized (format) {
            return format.format(arguments);
        }
    }

    private static String feature(String key) {
        int dot = key.indexOf('.');
        return dot < 0 ? key : key.substring(0, dot);
    }

    private ResourceBundle bundle(String feature) {
        return bundles.computeIfAbsent(
                feature,
                name ->
                        ResourceBundle.getBundle(
                                "i18n." + name, language.locale(), ENGLISH_WHEN_MISSING));
    }

    /// Presents the bundles of all features as the single bundle that FXML requires.
    static final class EveryBundle extends ResourceBundle {
        private final Messages messages;

        EveryBundle(Messages messages) {
            this.messages = messages;
        }

        @Override
        protected Object handleGetObject(String key) {
            return messages.text(key);
        }

        @Override
        public boolean containsKey(String key) {
            return messages.has(key);
        }

        /// Returns no keys, since FXML only looks them up by name.
        @Override
        public Enumeration<String> getKeys() {
            return Collections.emptyEnumeration();
        }
    }

    /// Formats numbers, percentages and byte counts for a locale.
    public static final class Quantities {

        private final Locale locale;
        private final boolean symbolic;

        Quantities(Locale locale, boolean symbolic) {
            this.locale = locale;
            this.symbolic = symbolic;
        }

        public String number(long number) {
            return NumberFormat.getIntegerInstance(locale).format(number);
        }

        /// Formats a fraction as a percentage: 0.35 becomes `35%`.
        public String share(double share) {
            return symbolic ? "*" : NumberFormat.getPercentInstance(locale).format(share);
        }

        /// Formats a byte count in binary units, such as `3.2 GiB`, with at most one decimal below
        /// ten and none from ten up.
        public String bytes(long bytes) {
            if (symbolic) {
                return "*";
            }
            var size = Sizes.scale(bytes);
            var format = NumberFormat.getNumberInstance(locale);
            format.setMaximumFractionDigits(Math.abs(size.amount()) < 10 ? 1 : 0);
            return format.format(size.amount()) + " " + size.unit();
        }
    }
}
