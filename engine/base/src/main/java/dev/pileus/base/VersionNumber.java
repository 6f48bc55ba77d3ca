package dev.pileus.base;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/// The version of a program or kernel, without the distribution's suffix.
public record VersionNumber(int major, int minor, int patch) {
    private static final Pattern FORM =
            Pattern.compile("(\\d{1,9})\\.(\\d{1,9})(?:\\.(\\d{1,9}))?");

    /// Finds the first version in a text such as `6.1.0-28-amd64` or `ceph version 18.2.7 (…)`.
    public static Optional<VersionNumber> find(String text) {
        return FORM.matcher(text)
                .results()
                .findFirst()
                .map(found ->
                        new VersionNumber(
                                Integer.parseInt(found.group(1)),
                                Integer.parseInt(found.group(2)),
                                found.group(3) == null ? 0 : Integer.parseInt(found.group(3))));
    }

    /// Compares with the leading parts of a version, such as `6, 7`.
    public boolean isAtLeast(int... parts) {
        return Arrays.compare(new int[] {major, minor, patch}, parts) >= 0;
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}
