package dev.pileus.desktop.resources;

import dev.pileus.desktop.content.Fact;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Turns the URLs in a `used_by` list into names.
public final class UsedByLines {
    private static final int MOST = 100;
    private static final int SHORT_FINGERPRINT = 12;
    private static final Pattern URL =
            Pattern.compile(
                    "/1\\.0/(?:storage-pools/[^/]+/(volumes)/[^/]+|(instances|profiles|images|networks))/([^?]+)(?:\\?(.*))?");

    private UsedByLines() {}

    public static Fact fact(List<String> urls) {
        return new Fact("inspector.users", lines(urls));
    }

    /// Returns one line for each of the first 100 `used_by` URLs, such as `web · shop (instance)`.
    /// A URL of an unknown kind is shown as it is.
    static Phrase lines(List<String> urls) {
        var first =
                urls.stream().sorted(NaturalOrder.IGNORING_CASE).limit(MOST).map(UsedByLines::line);
        var rest = Stream.of(urls.size() - MOST).filter(count -> count > 0).map(Phrase::more);
        return new Phrase.Joined("\n", Stream.concat(first, rest).toList());
    }

    private static Phrase line(String url) {
        var parts = URL.matcher(url);
        if (!parts.matches()) {
            return Phrase.verbatim(url);
        }
        var kind = Optional.ofNullable(parts.group(1)).orElse(parts.group(2));
        var name = parts.group(3);
        if (kind.equals("images")) {
            name = name.substring(0, Math.min(name.length(), SHORT_FINGERPRINT));
        }
        if (parts.group(4) != null) { // project and member
            name += parts.group(4).replaceAll("(^|&)[^=]*=", " · ");
        }
        try {
            return Phrase.of(
                    "inspector.user." + kind,
                    URLDecoder.decode(name.replace("+", "%2B"), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException malformed) {
            return Phrase.verbatim(url);
        }
    }
}
