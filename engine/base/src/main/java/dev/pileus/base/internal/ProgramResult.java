package dev.pileus.base.internal;

/// The exit code and output of a finished program.
///
/// @param output its whole standard output
/// @param errors its standard error, which ends with [#CUT] if it was too long
public record ProgramResult(int code, String output, String errors) {
    public static final String CUT = "\n[...]";

    public boolean succeeded() {
        return code == 0;
    }
}
