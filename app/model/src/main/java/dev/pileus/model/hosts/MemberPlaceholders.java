package dev.pileus.model.hosts;

import dev.pileus.client.HostAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The values of `{member}` and `{address}` for one member. Both come from the cluster.
public record MemberPlaceholders(String name, String url) {
    public static final Pattern PLACEHOLDER = Pattern.compile("\\{(member|address)}");

    /// Matches values that need no shell quoting and cannot be taken for an option.
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_:][A-Za-z0-9_.:-]*");

    /// Returns whether the values that a template uses are safe without quoting.
    public boolean arePlainIn(String template) {
        return PLACEHOLDER
                .matcher(template)
                .results()
                .allMatch(found -> PLAIN.matcher(value(found.group())).matches());
    }

    /// Fills the values in, unquoted.
    public String fill(String template) {
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(found -> Matcher.quoteReplacement(value(found.group())));
    }

    private String value(String placeholder) {
        return placeholder.equals("{member}")
                ? name
                : HostAddress.tryParse(url).map(HostAddress::host).orElse("");
    }
}
