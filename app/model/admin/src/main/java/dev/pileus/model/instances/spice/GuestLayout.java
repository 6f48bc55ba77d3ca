package dev.pileus.model.instances.spice;

import dev.pileus.model.text.Phrase;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A keyboard layout that a guest may be set to, as XKB defines it. SPICE carries the positions of
/// keys, so the layout decides which keys produce a character.
///
/// Each table has four rows, for the keys in `POSITIONS`. A space is a key without a character, and
/// a combining accent is a dead key.
public enum GuestLayout {
    US(
            "`1234567890-=\nqwertyuiop[]\nasdfghjkl;'\\\n zxcvbnm,./",
            "~!@#$%^&*()_+\nQWERTYUIOP{}\nASDFGHJKL:\"|\n ZXCVBNM<>?",
            ""),
    UK(
            "`1234567890-=\nqwertyuiop[]\nasdfghjkl;'#\n\\zxcvbnm,./",
            "¬!\"£$%^&*()_+\nQWERTYUIOP{}\nASDFGHJKL:@~\n|ZXCVBNM<>?",
            "    €"),
    JAPANESE(
            " 1234567890-^\nqwertyuiop@[\nasdfghjkl;:]\n zxcvbnm,./\\",
            " !\"#$%&'() =~|\nQWERTYUIOP`{\nASDFGHJKL+*}\n ZXCVBNM<>?_",
            ""),
    GERMAN(
            "\u03021234567890ß\u0301\nqwertzuiopü+\nasdfghjklöä#\n<yxcvbnm,.-",
            "°!\"§$%&/()=?\u0300\nQWERTZUIOPÜ*\nASDFGHJKLÖÄ'\n>YXCVBNM;:_",
            "  ²³   {[]}\\\n@ €        ~\n\n|      µ"),
    FRENCH(
            "²&é\"'(-è_çà)=\nazertyuiop\u0302$\nqsdfghjklmù*\n<wxcvbn,;:!",
            " 1234567890°+\nAZERTYUIOP\u0308£\nQSDFGHJKLM%µ\n>WXCVBN?./§",
            "  ~#{[|`\\^@]}\n  €"),
    SPANISH(
            "º1234567890'¡\nqwertyuiop\u0300+\nasdfghjklñ\u0301ç\n<zxcvbnm,.-",
            "ª!\"·$%&/()=?¿\nQWERTYUIOP\u0302*\nASDFGHJKLÑ\u0308Ç\n>ZXCVBNM;:_",
            "\\|@#~ ¬\n  €       []\n          {}");

    private static final int[][] POSITIONS = {
        {0x29, 0x02, 0x03, 0x04, 0x05, 0x06, 0x07, 0x08, 0x09, 0x0a, 0x0b, 0x0c, 0x0d, 0x7d},
        {0x10, 0x11, 0x12, 0x13, 0x14, 0x15, 0x16, 0x17, 0x18, 0x19, 0x1a, 0x1b},
        {0x1e, 0x1f, 0x20, 0x21, 0x22, 0x23, 0x24, 0x25, 0x26, 0x27, 0x28, 0x2b},
        {0x56, 0x2c, 0x2d, 0x2e, 0x2f, 0x30, 0x31, 0x32, 0x33, 0x34, 0x35, 0x73}
    };

    private final String plain;
    private final String shifted;
    private final String altGraph;

    GuestLayout(String plain, String shifted, String altGraph) {
        this.plain = plain;
        this.shifted = shifted;
        this.altGraph = altGraph;
    }

    public Phrase title() {
        return Phrase.of("screen.layout." + name().toLowerCase(Locale.ROOT));
    }

    /// Returns the keystrokes that produce a character; none if this layout lacks it.
    public List<Keystroke> strokes(int codePoint) {
        if (Character.getType(codePoint) == Character.NON_SPACING_MARK) {
            return List.of();
        }
        return key(codePoint).map(List::of).orElseGet(() -> withDeadKey(codePoint));
    }

    /// Composes an accent with a space or a vowel, which every system does alike.
    private List<Keystroke> withDeadKey(int codePoint) {
        var parts =
                switch (codePoint) {
                    case '^' -> " \u0302";
                    case '`' -> " \u0300";
                    default ->
                            Normalizer.normalize(
                                    Character.toString(codePoint), Normalizer.Form.NFD);
                };
        if (!parts.matches("(?i)[ aeiou].")) {
            return List.of();
        }
        return key(parts.charAt(1))
                .map(accent -> List.of(accent, key(parts.charAt(0)).orElseThrow()))
                .orElse(List.of());
    }

    private Optional<Keystroke> key(int codePoint) {
        return switch (codePoint) {
            case ' ' -> Optional.of(Keystroke.of(ScanCodes.SPACE));
            case '\t' -> Optional.of(Keystroke.of(ScanCodes.TAB));
            case '\n' -> Optional.of(Keystroke.of(ScanCodes.ENTER));
            default ->
                    find(plain, codePoint)
                            .or(() -> find(shifted, codePoint, ScanCodes.SHIFT))
                            .or(() -> find(altGraph, codePoint, ScanCodes.ALT_GRAPH));
        };
    }

    private static Optional<Keystroke> find(String table, int codePoint, Integer... modifiers) {
        var rows = table.lines().toList();
        for (int row = 0; row < rows.size(); row++) {
            int column = rows.get(row).indexOf(codePoint);
            if (column >= 0) {
                return Optional.of(Keystroke.of(POSITIONS[row][column], modifiers));
            }
        }
        return Optional.empty();
    }
}
