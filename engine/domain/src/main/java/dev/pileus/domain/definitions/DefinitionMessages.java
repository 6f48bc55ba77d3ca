package dev.pileus.domain.definitions;

import dev.pileus.api.ApiException;
import java.util.List;
import java.util.Locale;

/// Builds the API errors for either storage pools or networks. Messages match those of Incus and
/// LXD; so do status codes, except where those servers answer 500 to a faulty request (contract
/// 13.2, 14, 21).
public interface DefinitionMessages {
    /// Returns the full noun for messages: `Storage pool` or `Network`.
    String title();

    /// Returns the short noun for messages: `Pool` or `Network`.
    String brief();

    ApiException alreadyDefined(String name, String member);

    ApiException alreadyCreated(String name);

    ApiException typeDiffers(String wanted, String present);

    /// Returns the error for a cluster-wide key in a request that defines a pool or network on one
    /// member.
    default ApiException notMemberSpecific(String key) {
        return refusal("Config key \"%s\" may not be used as member-specific key".formatted(key));
    }

    /// Returns the error for a global key in an update for one member.
    default ApiException notMemberSpecificInChange(String key) {
        return notMemberSpecific(key);
    }

    default ApiException memberSpecific(String key) {
        return refusal("Config key \"%s\" is cluster member specific".formatted(key));
    }

    default ApiException descriptionOfPart() {
        return refusal(
                "The %s description cannot be set for a specific member"
                        .formatted(title().toLowerCase(Locale.ROOT)));
    }

    default ApiException notFound() {
        return new ApiException(404, title() + " not found");
    }

    default ApiException notPending() {
        return refusal("%s is not in pending state".formatted(title()));
    }

    default ApiException notPendingAnywhere() {
        return refusal("%s not pending on any node (use --target <node> first)".formatted(brief()));
    }

    default ApiException notDefinedOn(List<String> members) {
        return refusal(
                "%s not defined on nodes: %s".formatted(brief(), String.join(", ", members)));
    }

    default ApiException partiallyCreated() {
        return refusal(
                "%s already partially created. Please do not specify any global config when re-running create"
                        .formatted(title()));
    }

    /// Returns the error for a member that cannot create the pool or network, with advice on how to
    /// retry or start over.
    default ApiException failedOn(String member, ApiException cause) {
        return new ApiException(
                cause.status(),
                ("Failed on member \"%1$s\": %2$s. The %3$s is now Errored. Correct the cause on that"
                                + " member, or set its keys with --target %1$s, and repeat this command. To"
                                + " start over, delete the %3$s")
                        .formatted(member, cause.text(), title().toLowerCase(Locale.ROOT)));
    }

    default ApiException notCreated() {
        return refusal(
                "Cannot update %s global config when not in created state"
                        .formatted(title().toLowerCase(Locale.ROOT)));
    }

    default ApiException inUse() {
        return refusal("The %s is currently in use".formatted(title().toLowerCase(Locale.ROOT)));
    }

    private static ApiException refusal(String text) {
        return new ApiException(400, text);
    }
}
