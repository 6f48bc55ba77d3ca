package dev.pileus.command;

/// The training run for the commands' AOT cache, which holds what one process has loaded.
final class CommandTraining {
    /// The highest status of a check that has read the cluster.
    private static final int FOUND_ERRORS = 2;

    private CommandTraining() {}

    /// Checks a cluster and backs it up. Usage: `CommandTraining TARGET FOLDER`.
    public static void main(String[] arguments) {
        var environment = CommandMain.prepareProcess();
        int health = CommandMain.run(environment, "check", "--connect", arguments[0]);
        CommandMain.run(
                environment, "backup", "run", "--connect", arguments[0], "--to", arguments[1]);
        System.exit(health <= FOUND_ERRORS ? 0 : 1);
    }
}
