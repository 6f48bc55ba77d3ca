package dev.pileus.model.settings.access;

import dev.pileus.api.Certificate;
import dev.pileus.api.Flags;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;

/// The access rights of a trusted client: full access, or a restriction to a list of projects.
///
/// @param projects sorted; empty unless it is restricted
public record ClientScope(boolean restricted, List<String> projects) {

    public static final ClientScope FULL = new ClientScope(false, List.of());

    private static final int NAMED = 4;

    public ClientScope {
        projects = restricted ? projects.stream().distinct().sorted().toList() : List.of();
    }

    public static ClientScope of(Certificate entry) {
        return new ClientScope(entry.restricted(), entry.projects());
    }

    public static ClientScope only(List<String> projects) {
        return new ClientScope(true, projects);
    }

    public Phrase title() {
        return restricted
                ? Phrase.of(
                        "access.scope.projects",
                        projects.size(),
                        Phrase.firstOf(projects, NAMED, ", "))
                : Phrase.of("access.scope.full");
    }

    /// Returns an obstacle if a project is known not to exist.
    List<Remark> obstacles(ClusterImage image) {
        var missing =
                projects.stream()
                        .filter(name -> image.definitions().project(name).isEmpty())
                        .toList();
        return missing.isEmpty() || !image.isCurrent(UnreadPart.Part.PROJECTS)
                ? List.of()
                : List.of(Remark.danger("access.noProject", Phrase.firstOf(missing, NAMED, ", ")));
    }

    /// Returns a caution if the client could take over the hosts: it has full access, or access to
    /// a project without `restricted=true`.
    List<Remark> cautions(ClusterImage image) {
        if (!restricted) {
            return List.of(AccessTexts.remark(Tone.CAUTION, "full"));
        }
        var open = projects.stream().filter(name -> !isConfined(image, name)).toList();
        return open.isEmpty()
                ? List.of()
                : List.of(
                        AccessTexts.remark(
                                Tone.CAUTION, "openProject", Phrase.firstOf(open, NAMED, ", ")));
    }

    private static boolean isConfined(ClusterImage image, String name) {
        return image.definitions()
                .project(name)
                .map(project -> project.config().getOrDefault("restricted", ""))
                .filter(Flags::isOn)
                .isPresent();
    }
}
