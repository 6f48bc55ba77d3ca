package dev.pileus.model.backup.job;

import dev.pileus.client.Endpoint;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Logins;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.Target;
import dev.pileus.model.text.Remark;
import dev.pileus.trust.IdentityException;
import dev.pileus.trust.IdentityFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// How a scheduled run connects. It is stored, so that no proxy password appears in a command line.
///
/// @param target the name of a saved connection, or what `--connect` takes
/// @param route what `--via` takes; empty for the saved route
public record JobAccess(String target, Optional<String> route, Optional<String> passphraseFile) {
    public JobAccess {
        Objects.requireNonNull(target, "target");
    }

    /// Returns the way to open a connection again.
    static JobAccess of(
            ClusterConnection open,
            ConnectionBook book,
            Optional<Target> typed,
            Optional<String> passphraseFile) {
        var saved = open.current();
        var first = saved.endpoints().getFirst();
        var address =
                first instanceof Endpoint.Unix unix && unix.remote().isEmpty()
                        ? new Endpoint.Unix(unix.socket().toAbsolutePath())
                        : first;
        boolean named =
                book.named(saved.name()).isPresent()
                        || (first instanceof Endpoint.Https
                                && !(saved.identity() instanceof IdentityChoice.Own));
        return new JobAccess(
                typed.filter(one -> !(one instanceof Target.Address))
                        .map(Object::toString)
                        .orElse(named ? saved.name() : address.toString()),
                Optional.of(open.route())
                        .filter(one ->
                                Route.canBeChosenFor(saved.endpoints())
                                        && !one.equals(book.route(saved)))
                        .map(Route::text),
                passphraseFile);
    }

    /// Returns the target. A saved name may hold characters that `--connect` refuses.
    public Target parsedTarget() {
        try {
            return Target.parse(target);
        } catch (IllegalArgumentException unusual) {
            return new Target.Name(target);
        }
    }

    /// Returns what may keep a run from connecting without its user. Reads the client key.
    List<Remark> cautions(SavedConnection connection, Route way) {
        var cautions = new ArrayList<Remark>();
        if (Logins.isUsedBy(connection)) {
            cautions.add(Remark.caution("backupjob.unattended.login"));
        } else if (passphraseFile.isEmpty()
                && connection.identity() instanceof IdentityChoice.Files(var files)
                && needsPassphrase(files)) {
            cautions.add(Remark.danger("backupjob.unattended.passphrase", files.key().toString()));
        }
        if (way instanceof Route.Bastion || way instanceof Route.MemberSocket) {
            cautions.add(Remark.caution("backupjob.unattended.ssh"));
        }
        return cautions;
    }

    private static boolean needsPassphrase(IdentityFiles files) {
        try {
            var _ = files.load();
            return false;
        } catch (IdentityException unusable) {
            return unusable instanceof IdentityException.PassphraseProtected;
        }
    }
}
