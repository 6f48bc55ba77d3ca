package dev.pileus.model.settings;

import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The cautions for changing a server key that depend only on its name and new value, not on the
/// cluster's state.
public final class KeyCautions {

    private static final String ANY = "(?s).*";
    private static final String SET = "(?s).+";

    private static final List<Rule> RULES =
            List.of(
                    lockOut("core\\.https_address", "address"),
                    lockOut("cluster\\.https_address", "clusterAddress"),
                    lockOut("(authorization|openfga|rbac)\\..*", "authorization"),
                    lockOut("(oidc|candid)\\..*|core\\.trust_ca_certificates", "authentication"),
                    lockOut("core\\.https_trusted_proxy", "proxy"),
                    lockOut("acme\\..*", "acme"),
                    caution("core\\.trust_password", SET, "password"),
                    caution("core\\.metrics_authentication", "(?i)false|0|no|off", "metrics"),
                    caution("core\\.debug_address", SET, "debug"),
                    caution("storage\\..+_volume", ANY, "volume"),
                    caution("network\\.ov[ns]\\..*|storage\\.linstor\\..*", ANY, "backend"),
                    caution("user\\.pileus\\..*", ANY, "console"),
                    caution("core\\.remote_token_expiry", "", "trustTokens"));

    private record Rule(Pattern key, Pattern value, String text, boolean locksOut) {}

    private KeyCautions() {}

    private static Rule lockOut(String key, String text) {
        return new Rule(Pattern.compile(key), Pattern.compile(ANY), text, true);
    }

    private static Rule caution(String key, String value, String text) {
        return new Rule(Pattern.compile(key), Pattern.compile(value), text, false);
    }

    static Optional<Remark> of(SettingChange change) {
        return rule(change)
                .map(rule ->
                        new Remark(
                                rule.locksOut() ? Tone.DANGER : Tone.CAUTION,
                                Phrase.of("settings.caution." + rule.text()),
                                Phrase.of("settings.caution." + rule.text() + ".detail")));
    }

    public static boolean canLockOut(String key) {
        return RULES.stream()
                .anyMatch(rule -> rule.locksOut() && rule.key().matcher(key).matches());
    }

    private static Optional<Rule> rule(SettingChange change) {
        return RULES.stream()
                .filter(rule -> rule.key().matcher(change.key()).matches())
                .filter(rule -> rule.value().matcher(change.after()).matches())
                .findFirst();
    }
}
