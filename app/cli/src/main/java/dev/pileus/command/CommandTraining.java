package dev.pileus.command;

/// The training run for the commands' AOT cache, which holds what one process has loaded.
final class CommandTraining {
    /// The highest status of a check that has read the cluster.
    private static final int FOUND_ERRORS = 2;

    private CommandTraining() {}

    /// Checks a sandbox, backs it up, and evacuates its first member. Usage: `CommandTraining
    /// TARGET FOLDER`.
    public static void main(String[] arguments) {
        var environment = CommandMain.prepareProcess();
        int health = CommandMain.run(environment, "check", "--connect", arguments[0]);
        CommandMain.run(
                environment, "backup", "run", "--connect", arguments[0], "--to", arguments[1]);
        var plan = arguments[1] + ".yaml";
        CommandMain.run(
                environment, "plan", "evacuate", "m1", "--connect", arguments[0], "-o", plan);
        CommandMain.run(environment, "apply", plan, "--yes");
        System.exit(health <= FOUND_ERRORS ? 0 : 1);
    }
}
