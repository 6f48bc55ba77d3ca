package dev.pileus.model.instances.spice;

/// PC scan codes of set 1. An extended key has the prefix `0xe0` in its high byte.
public final class ScanCodes {
    public static final int ESCAPE = 0x01;
    public static final int TAB = 0x0f;
    public static final int ENTER = 0x1c;
    public static final int CONTROL = 0x1d;
    public static final int ZENKAKU_HANKAKU = 0x29;
    public static final int SHIFT = 0x2a;
    public static final int ALT = 0x38;
    public static final int SPACE = 0x39;
    public static final int KANA = 0x70;
    public static final int HENKAN = 0x79;
    public static final int MUHENKAN = 0x7b;
    public static final int PRINT_SCREEN = 0xe037;
    public static final int ALT_GRAPH = 0xe038;
    public static final int DELETE = 0xe053;
    public static final int SUPER = 0xe05b;

    private static final int F1 = 0x3b;
    private static final int F11 = 0x57;

    private ScanCodes() {}

    /// Returns the code of one of F1 to F12.
    public static int function(int number) {
        return number <= 10 ? F1 + number - 1 : F11 + number - 11;
    }
}
