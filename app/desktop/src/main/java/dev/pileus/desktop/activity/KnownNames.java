package dev.pileus.desktop.activity;

import dev.pileus.api.Certificate;
import dev.pileus.api.Operation;
import dev.pileus.model.cluster.operations.OperationWork;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Remembers the certificates and operations that events name by fingerprint or ID, since they are
/// often gone when the event is shown.
final class KnownNames {
    /// Length of a fingerprint in hex digits; `SHOWN` is its abbreviated length.
    private static final int FINGERPRINT = 64;

    private static final int SHOWN = 12;
    private static final int MOST_OPERATIONS = 1000;

    private final Map<String, String> clients = new HashMap<>();
    private final LinkedHashMap<String, Named> operations = new LinkedHashMap<>();

    /// An operation without its metadata, which holds a token's secret.
    ///
    /// @param title for a token, the name of the member or client that it admits
    record Named(boolean token, Optional<Phrase> title) {}

    /// Notes the names of certificates, and returns whether any of them is new.
    boolean learnClients(List<Certificate> certificates) {
        boolean changed = false;
        for (var one : certificates) {
            if (!one.name().isBlank()) {
                changed |= !one.name().equals(clients.put(one.fingerprint(), one.name()));
            }
        }
        return changed;
    }

    /// Notes the operations that can be cancelled, and forgets those seen longest ago.
    void learnOperations(List<Operation> current) {
        current.stream()
                .filter(one -> one.mayCancel() || isToken(one))
                .forEach(one -> operations.putLast(one.id(), named(one)));
        while (operations.size() > MOST_OPERATIONS) {
            operations.pollFirstEntry();
        }
    }

    /// Returns the certificate's name if known, else the abbreviated fingerprint. A user name that
    /// is not a fingerprint is returned unchanged.
    String client(String user) {
        return clients.getOrDefault(
                user, user.length() == FINGERPRINT ? user.substring(0, SHOWN) : user);
    }

    Optional<Named> operation(String id) {
        return Optional.ofNullable(operations.get(id));
    }

    private static boolean isToken(Operation operation) {
        return operation.operationClass().equals(Operation.CLASS_TOKEN);
    }

    /// Keeps the name of a token that is reported again without its metadata, as Incus 7 does.
    private Named named(Operation operation) {
        if (!isToken(operation)) {
            return new Named(false, Optional.of(WorkTexts.title(OperationWork.of(operation))));
        }
        var request = operation.metadata().get("request");
        var member = operation.text("serverName");
        var name = member.isEmpty() && request != null ? request.path("name").asString("") : member;
        return new Named(
                true,
                name.isEmpty()
                        ? operation(operation.id()).flatMap(Named::title)
                        : Optional.of(Phrase.verbatim(name)));
    }
}
