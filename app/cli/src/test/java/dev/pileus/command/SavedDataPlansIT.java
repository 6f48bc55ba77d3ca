package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.connections.SavedConnection.ConnectionMark.Purpose;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Saves the plans of a backup, a restore and a move between two real clusters, and applies them.
@RealIncus
class SavedDataPlansIT {
    @TempDir Path home;
    @TempDir Path files;

    @Test
    void appliesEachPlanOnlyToWhatItWasMadeFor() throws IOException {
        try (var a = IncusCluster.start(ClusterOptions.size(1));
                var b = IncusCluster.start(ClusterOptions.size(1))) {
            var saved = new SavedClusters(home, files);
            saved.connect("a", a);
            saved.connect("b", b);
            a.client("init", RealCluster.IMAGE, "web");
            backsUpAndRestores(saved, a);
            moves(saved, a, b);
        }
    }

    private void backsUpAndRestores(SavedClusters saved, RealCluster a) {
        var folder = files.resolve("backups");
        saved.run(0, "backup", "run", "--connect=a", "--to=" + folder, "-o", file("backup"));
        assertThat(folder).doesNotExist();
        assertThat(saved.run(0, "apply", file("backup"), "--yes"))
                .contains("is complete", "is stored, in its recorded size");

        String[] restore = {
            "backup",
            "restore",
            "--connect=a",
            "--from=" + folder,
            "--instance=web",
            "--name=twin",
            "--start",
            "-o",
            file("restore")
        };
        saved.run(0, restore);
        saved.run(0, "apply", file("restore"), "--dry-run");
        saved.run(0, "backup", "run", "--connect=a", "--to=" + folder);
        assertThat(saved.run(3, "apply", file("restore"), "--yes")).contains("The plan relies on");
        assertThat(names(a)).containsExactly("web");

        saved.run(0, restore);
        assertThat(saved.run(0, "apply", file("restore"), "--yes")).contains("twin runs on m1");
        assertThat(SavedClusters.instance(a, "twin").isRunning()).isTrue();
    }

    private void moves(SavedClusters saved, RealCluster a, RealCluster b) throws IOException {
        ConnectionBook.in(home).mark("b", new ConnectionMark(Purpose.PRODUCTION, false));
        saved.copy(0, "web", "--move", "-o", file("move"));
        assertThat(saved.run(4, "apply", file("move"), "--yes", "--acknowledge"))
                .contains("--production", "I mean b");
        String[] apply = {"apply", file("move"), "--yes", "--acknowledge", "--production"};

        b.client("init", RealCluster.IMAGE, "web");
        assertThat(saved.run(3, apply)).contains("already in use");
        b.client("delete", "web");

        ConnectionBook.in(home).rename("b", "old");
        ConnectionBook.in(home).rename("a", "b");
        assertThat(saved.run(1, apply))
                .contains("b is not the cluster for which this plan was made");
        ConnectionBook.in(home).rename("b", "a");
        ConnectionBook.in(home).rename("old", "b");

        assertThat(saved.run(0, apply)).contains("In b: web is stopped");
        assertThat(names(a)).containsExactly("twin");
        assertThat(names(b)).containsExactly("web");
    }

    private String file(String name) {
        return files.resolve(name + ".yaml").toString();
    }

    private static List<String> names(RealCluster cluster) {
        return cluster.client("list", "-c", "n", "-f", "csv").lines().toList();
    }
}
