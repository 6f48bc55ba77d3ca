package dev.pileus.model.backup.restore;

import dev.pileus.api.Certificate;
import dev.pileus.api.Flags;
import dev.pileus.api.Project;
import dev.pileus.base.Sha256;
import dev.pileus.model.archives.ClientAuthorization;
import dev.pileus.model.backup.restore.RestoreDraft.Phase;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.ServerChange;
import dev.pileus.model.settings.access.ClientScope;
import dev.pileus.model.settings.access.TrustedClient;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.trust.PemCertificates;
import java.security.cert.CertificateException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Plans the trusted clients of a restore. None gets more access than it had.
///
/// @param projects those of the backup
record ClientSteps(
        SettingsRestore settings, List<Project> projects, TargetSurvey target, RestoreDraft draft) {
    void add() {
        for (var entry : settings.saved().clients()) {
            var client = new TrustedClient(entry, false);
            var title = client.name() + " (" + client.shortFingerprint() + ")";
            var present =
                    settings.present().clients().stream()
                            .filter(one -> one.fingerprint().equals(entry.fingerprint()))
                            .findFirst();
            if (present.isPresent()) {
                if (!hasSameAccess(entry, present.get())) {
                    draft.add(Remark.caution("backupsettings.client.kept", title));
                }
            } else if (!List.of("client", "metrics").contains(entry.type())) {
                draft.add(Remark.caution("backupsettings.client.identity", title));
            } else {
                try {
                    add(client, title);
                } catch (CertificateException malformed) {
                    draft.omit(title, Phrase.of("backupsettings.client.malformed"));
                }
            }
        }
    }

    private void add(TrustedClient client, String title) throws CertificateException {
        var entry = client.entry();
        var certificate =
                PemCertificates.parse(entry.certificate()).stream()
                        .findFirst()
                        .orElseThrow(CertificateException::new);
        if (!Sha256.hex(certificate.getEncoded()).equals(entry.fingerprint())) {
            throw new CertificateException("Not the certificate that the plan would name");
        }
        var confined =
                projects.stream()
                        .filter(one -> ClientScope.of(entry).projects().contains(one.name()))
                        .filter(ClientSteps::isRestricted)
                        .toList();
        var wider = confined.stream().filter(this::isKeptOtherwise).findFirst();
        if (certificate.getNotAfter().toInstant().isBefore(settings.now())) {
            draft.add(Remark.caution("backupsettings.client.expired", title));
        } else if (!lostLimits().isEmpty()) {
            draft.omit(
                    title,
                    Phrase.of("backupsettings.client.unlimited", RestoreDraft.some(lostLimits())));
        } else if (wider.isPresent()) {
            draft.omit(title, Phrase.of("backupsettings.client.wider", wider.get().name()));
        } else {
            // LXD 5.0 takes no PEM.
            var request =
                    new Certificate(
                            entry.name(),
                            entry.type(),
                            entry.restricted(),
                            entry.projects(),
                            Base64.getEncoder().encodeToString(certificate.getEncoded()),
                            entry.description(),
                            entry.fingerprint());
            draft.add(
                    Phase.SETTINGS,
                    new Step(
                            title,
                            Phrase.of("backupsettings.step.client"),
                            client.rights(),
                            "",
                            new Trust(request, confined.stream().map(Project::name).toList())));
            draft.add(Remark.caution("backupsettings.clients"));
            draft.confirm("backupsettings.confirm.clients");
        }
    }

    /// Returns the keys that may have limited the clients, and that the target has not set.
    private List<String> lostLimits() {
        return ClientAuthorization.limitingKeys(settings.saved().config()).stream()
                .filter(key -> !settings.present().config().containsKey(key))
                .toList();
    }

    /// Returns whether the target has a project of this name that keeps other restrictions.
    private boolean isKeptOtherwise(Project saved) {
        return !target.earlier().containsKey(ApiObject.of("projects", "", saved.name()))
                && target.image()
                        .definitions()
                        .project(saved.name())
                        .filter(one -> !restrictions(one).equals(restrictions(saved)))
                        .isPresent();
    }

    private static Map<String, String> restrictions(Project project) {
        var keys = new TreeMap<>(project.config());
        keys.keySet().removeIf(key -> !key.startsWith("restricted"));
        return keys;
    }

    private static boolean isRestricted(Project project) {
        return Flags.isOn(project.config().getOrDefault("restricted", ""));
    }

    private static boolean hasSameAccess(Certificate one, Certificate other) {
        return one.type().equals(other.type()) && ClientScope.of(one).equals(ClientScope.of(other));
    }

    /// Trusts a client, and removes it again unless the server has kept its restriction.
    ///
    /// @param confined the projects that must be restricted by now
    record Trust(Certificate entry, List<String> confined) implements Task, ServerChange {
        @Override
        public void run(StepContext context) {
            var server = context.server();
            for (var project : server.projects().list()) {
                if (confined.contains(project.name()) && !isRestricted(project)) {
                    throw new FailedException(
                            Phrase.of("backupsettings.client.wider", project.name()));
                }
            }
            var store = server.certificates();
            store.add(entry);
            if (!hasSameAccess(entry, store.get(entry.fingerprint()).value())) {
                store.delete(entry.fingerprint());
                throw new FailedException(Phrase.of("backupsettings.client.unrestricted"));
            }
        }
    }
}
