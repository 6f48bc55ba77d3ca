package dev.pileus.model.settings;

import static java.util.Map.entry;

import dev.pileus.model.cluster.server.LocalKeys;
import dev.pileus.model.text.Phrase;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Checks the values of server keys before they are sent. A key without a rule is left to the
/// server.
public final class SettingValues {

    private static final int LARGEST = 999_999_999;
    private static final Pattern KEY = Pattern.compile("[^\\s=.][^\\s=]*\\.[^\\s=]*[^\\s=.]");
    private static final Pattern DURATION =
            Pattern.compile("\\d{1,6}[SMHdwmy]( \\d{1,6}[SMHdwmy])*");
    private static final Pattern ADDRESS =
            Pattern.compile(
                    "(?:\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9._-]*)(?::(\\d{1,5}))?|[0-9A-Fa-f]*(?::[0-9A-Fa-f.]*){2,}");
    private static final int LAST_PORT = 65_535;

    private static final Rule FLAG =
            new Rule(
                    value -> value.matches("(?i)true|false|1|0|yes|no|on|off"),
                    Phrase.of("settings.invalid.flag"));
    private static final Rule INTEGER =
            new Rule(value -> value.matches("-?\\d{1,18}"), Phrase.of("settings.invalid.integer"));
    private static final Rule EXPIRY =
            new Rule(SettingValues::isDuration, Phrase.of("settings.invalid.duration"));
    private static final Rule LISTENER =
            new Rule(SettingValues::isAddress, Phrase.of("settings.invalid.address"));

    private static final Map<String, Rule> RULES =
            Map.ofEntries(
                    entry(
                            ServerKeys.MAX_VOTERS,
                            new Rule(
                                    atLeast(3)
                                            .fits()
                                            .and(value -> Integer.parseInt(value) % 2 == 1),
                                    Phrase.of("settings.invalid.voters"))),
                    entry(ServerKeys.MAX_STANDBY, between(0, 5)),
                    entry(ServerKeys.OFFLINE_THRESHOLD, atLeast(11)),
                    entry(ServerKeys.HEALING_THRESHOLD, atLeast(0)),
                    entry(
                            ServerKeys.IMAGE_REPLICAS,
                            new Rule(
                                    atLeast(1).fits().or("-1"::equals),
                                    Phrase.of("settings.invalid.replicas"))),
                    entry(ServerKeys.JOIN_TOKEN_EXPIRY, EXPIRY),
                    entry(ServerKeys.TRUST_TOKEN_EXPIRY, EXPIRY),
                    entry(ServerKeys.REBALANCE_INTERVAL, atLeast(0)),
                    entry(ServerKeys.REBALANCE_THRESHOLD, between(10, 100)),
                    entry(ServerKeys.REBALANCE_BATCH, atLeast(1)),
                    entry(ServerKeys.REBALANCE_COOLDOWN, EXPIRY),
                    entry(ServerKeys.AUTO_UPDATE_CACHED, FLAG),
                    entry(ServerKeys.AUTO_UPDATE_INTERVAL, atLeast(0)),
                    entry(ServerKeys.CACHE_EXPIRY, atLeast(0)),
                    entry("core.https_allowed_credentials", FLAG),
                    entry("core.metrics_authentication", FLAG),
                    entry("core.shutdown_timeout", atLeast(0)),
                    entry("core.trust_ca_certificates", FLAG));

    private record Rule(Predicate<String> fits, Phrase complaint) {}

    private SettingValues() {}

    /// Returns whether a text can be the name of a key, such as `user.owner`.
    public static boolean isKey(String name) {
        return KEY.matcher(name).matches();
    }

    /// Returns what is wrong with a value; empty for the empty value, which unsets the key.
    public static Optional<Phrase> problem(String key, String value) {
        return problem(key, "", value);
    }

    /// Returns what is wrong with a value, by the key's rule or, if it has none, by its type; empty
    /// if it is valid.
    ///
    /// @param type as in the server's metadata, such as `bool`; may be empty
    public static Optional<Phrase> problem(String key, String type, String value) {
        if (!isKey(key)) {
            return Optional.of(Phrase.of("settings.invalid.key"));
        }
        return rule(key, type)
                .filter(rule -> !value.isEmpty() && !rule.fits().test(value))
                .map(Rule::complaint);
    }

    /// Returns the type of a key as the metadata of servers names it.
    static String typeOf(String key) {
        var usual = ServerKeys.defaultOf(key);
        return usual.matches("true|false") ? "bool" : usual.matches("\\d+") ? "integer" : "string";
    }

    private static Optional<Rule> rule(String key, String type) {
        if (LocalKeys.contains(key) && key.endsWith("_address")) {
            return Optional.of(LISTENER);
        }
        return Optional.ofNullable(RULES.get(key))
                .or(() -> Optional.ofNullable(Map.of("bool", FLAG, "integer", INTEGER).get(type)));
    }

    private static Rule atLeast(int least) {
        return new Rule(between(least, LARGEST).fits(), Phrase.of("settings.invalid.least", least));
    }

    private static Rule between(int least, int most) {
        return new Rule(
                value ->
                        value.matches("0|[1-9]\\d{0,8}")
                                && Integer.parseInt(value) >= least
                                && Integer.parseInt(value) <= most,
                Phrase.of("settings.invalid.range", least, most));
    }

    /// Returns whether a value is a duration such as `1d 12H`. Rejects a unit that occurs twice, as
    /// servers do.
    private static boolean isDuration(String value) {
        var units = value.replaceAll("[\\d ]", "");
        return DURATION.matcher(value).matches()
                && units.chars().distinct().count() == units.length();
    }

    private static boolean isAddress(String value) {
        var address = ADDRESS.matcher(value);
        return address.matches()
                && (address.group(1) == null || Integer.parseInt(address.group(1)) <= LAST_PORT);
    }
}
