package dev.pileus.api.yaml;

/// Thrown if a document is not YAML or does not have the expected form. The message is one line of
/// plain English. It never quotes a value, which may be a secret.
public final class YamlException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /// The kinds of error in a YAML document, each with its message for the user.
    public enum Fault {
        TOO_LARGE("the text is larger than " + YamlReader.LIMIT_MIB + " MiB"),
        TOO_COMPLEX("the text is nested too deeply, or its aliases repeat too much"),
        NOT_UTF8("the text is not UTF-8; save it as UTF-8"),
        CONTROL_CHARACTER("there is an invisible control character"),
        TAB_INDENT("the line is indented with a tab; use spaces"),
        ODD_SPACE("there is a no-break or full-width space; use an ordinary space"),
        INDENTATION(
                "the indentation does not match the lines above, or text follows a closing quote"),
        MISSING_COLON("a colon and a space must follow the key"),
        EXTRA_COLON("a colon is out of place; check the indentation, or put the value in quotes"),
        OPEN_QUOTE("a quote is not closed"),
        OPEN_BRACKET("a bracket is not closed, or a comma is missing"),
        BAD_ESCAPE("a backslash in double quotes begins no known escape; use single quotes"),
        NEEDS_QUOTES(
                "the value begins with a character that has a meaning in YAML; put it in quotes"),
        UNKNOWN_ALIAS(
                "no anchor of this name stands above; put a value that begins with * in quotes"),
        SECOND_DOCUMENT("a second document begins; only one is allowed"),
        SYNTAX("this is not valid YAML"),
        EMPTY("the text is empty"),
        DUPLICATE_KEY("the key appears twice"),
        UNKNOWN_KEY("the key is not known"),
        KEY_EXPECTED("a key must be text"),
        TEXT_EXPECTED("the value must be text; put it in quotes, or put | before several lines"),
        MAP_EXPECTED("lines of the form \"key: value\" are expected"),
        LIST_EXPECTED("the value must be a list"),
        SWITCH_EXPECTED("the value must be true or false"),
        NUMBER_EXPECTED("the value must be a whole number"),
        TIME_EXPECTED("the value must be a time such as 2030-01-31T12:00:00Z");

        private final String words;

        Fault(String words) {
            this.words = words;
        }
    }

    private final Fault fault;
    private final int line;
    private final String path;

    YamlException(Fault fault, int line) {
        this(fault, line, "");
    }

    YamlException(Fault fault, int line, String path) {
        super(
                (line > 0 ? "line " + line + ": " : "")
                        + fault.words
                        + (path.isEmpty() ? "" : " (" + path + ")"));
        this.fault = fault;
        this.line = line;
        this.path = path;
    }

    public Fault fault() {
        return fault;
    }

    /// Returns the line, counted from 1; 0 if the fault concerns the whole text.
    public int line() {
        return line;
    }

    /// Returns the keys that lead to the fault, such as `networks[0].name`; may be empty.
    public String path() {
        return path;
    }
}
