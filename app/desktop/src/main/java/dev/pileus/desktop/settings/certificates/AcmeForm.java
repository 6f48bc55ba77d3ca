package dev.pileus.desktop.settings.certificates;

import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.archives.TypedPath;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.settings.ServerKeys;
import dev.pileus.model.settings.certificates.AcmeRequest;
import dev.pileus.model.settings.certificates.AcmeStatus;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The fields that set up ACME, filled with the cluster's present settings.
final class AcmeForm {
    private final StringProperty domain = new SimpleStringProperty("");
    private final StringProperty email = new SimpleStringProperty("");
    private final StringProperty directory = new SimpleStringProperty("");
    private final StringProperty authority = new SimpleStringProperty("");

    AcmeForm(ClusterImage image, SavedConnection connection) {
        domain.set(ServerKeys.valueIn(image, AcmeStatus.DOMAIN));
        email.set(ServerKeys.valueIn(image, AcmeStatus.EMAIL));
        directory.set(ServerKeys.valueIn(image, AcmeStatus.DIRECTORY));
        authority.set(connection.authority().file().map(Path::toString).orElse(""));
    }

    List<StringProperty> inputs() {
        return List.of(domain, email, directory, authority);
    }

    AcmeRequest request() {
        var file =
                Optional.of(authority.get())
                        .filter(typed -> !typed.isBlank())
                        .flatMap(TypedPath::parseAllowingRelative)
                        .map(Path::toAbsolutePath);
        return new AcmeRequest(domain.get(), email.get(), directory.get(), file);
    }

    Form addTo(Form form) {
        return form.section(Phrase.of("certificate.acme.domain"))
                .text("acme-domain", domain, Phrase.verbatim("cluster.example.com"))
                .section(Phrase.of("certificate.acme.email"))
                .text("acme-email", email, Phrase.verbatim("admin@example.com"))
                .section(Phrase.of("certificate.acme.directory"))
                .text("acme-directory", directory, Phrase.of("certificate.acme.directory.prompt"))
                .section(Phrase.of("certificate.acme.authority"))
                .file("acme-authority", authority, Phrase.of("certificate.acme.authority.prompt"))
                .fault(this::fault, domain, email, directory);
    }

    private Optional<Phrase> fault() {
        return domain.get().isBlank() || email.get().isBlank()
                ? Optional.empty()
                : request().fault();
    }
}
