package dev.pileus.domain.members;

import dev.pileus.api.ApiException;

/// Validates member names, which must be usable in `?target=NAME`, `/1.0/cluster/members/NAME` and
/// join tokens (contract 9.4).
public final class MemberNames {
    private static final int LONGEST = 255;

    private MemberNames() {}

    /// Checks a member name.
    ///
    /// @throws ApiException 400 if it is empty, too long or reserved, starts with `@`, or contains
    ///   a slash, whitespace or a control character
    public static void check(String name) {
        if (name.isEmpty()
                || name.length() > LONGEST
                || name.startsWith("@")
                || name.contains("/")
                || name.equals(".")
                || name.equals("..")
                || name.equals(Member.STANDALONE)
                || name.chars().anyMatch(MemberNames::isBlankOrControl)) {
            throw new ApiException(400, "Invalid cluster member name: \"" + name + "\"");
        }
    }

    private static boolean isBlankOrControl(int letter) {
        return Character.isISOControl(letter)
                || Character.isWhitespace(letter)
                || Character.isSpaceChar(letter);
    }
}
