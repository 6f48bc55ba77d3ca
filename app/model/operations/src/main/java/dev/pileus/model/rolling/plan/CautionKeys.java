package dev.pileus.model.rolling.plan;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.maintenance.Caution;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Names a caution in the file of a run that has accepted it. The keys are part of that format: a
/// paused run asks again about a caution whose key has changed.
final class CautionKeys {
    private CautionKeys() {}

    /// Returns one key for each instance whose caution can be accepted by itself, or else one key
    /// for the whole caution.
    static Set<String> of(Caution caution) {
        return switch (caution) {
            case Caution.NoTarget(var instances, _, _) -> each("NoTarget", instances);
            case Caution.Stops(var instances) -> each("Stops", instances);
            case Caution.Starts(var instances) -> each("Starts", instances);
            case Caution.Deleted(var instances) -> each("Deleted", instances);
            case Caution.Refused(var instances, _) -> each("Refused", instances);
            case Caution.OriginElsewhere(var instances, _) -> each("OriginElsewhere", instances);
            case Caution.NotPredictable(var instances, _) -> each("NotPredictable", instances);
            case Caution.ScriptletFailure failure -> each("ScriptletFailure", failure.instances());
            case Caution.ScriptletDoubt(var instances, _) -> each("ScriptletDoubt", instances);
            case Caution.LastOnlineMember() -> Set.of("LastOnlineMember[]");
            case Caution.SingleMember() -> Set.of("SingleMember[]");
            case Caution.StaleImage() -> Set.of("StaleImage[]");
            case Caution.WoundedQuorum _ -> Set.of("WoundedQuorum[]");
            case Caution.OthersInMaintenance(var members) ->
                    Set.of("OthersInMaintenance[members=%s]".formatted(members));
            case Caution.Uncertain(var doubts) ->
                    Set.of(
                            "Uncertain[doubts=%s]"
                                    .formatted(doubts.stream().map(CautionKeys::key).toList()));
            case Caution.HolderOffline(var instances, var holder) ->
                    Set.of(
                            "HolderOffline[instances=%s, holder=%s]"
                                    .formatted(keys(instances), holder));
            case Caution.StayAway(var instances) ->
                    Set.of("StayAway[instances=%s]".formatted(keys(instances)));
            case Caution.ComeBackStopped(var instances) ->
                    Set.of("ComeBackStopped[instances=%s]".formatted(keys(instances)));
        };
    }

    private static Set<String> each(String kind, List<InstanceKey> instances) {
        return instances.stream()
                .map(instance -> kind + " " + instance.title())
                .collect(Collectors.toSet());
    }

    private static String key(Doubt doubt) {
        return switch (doubt) {
            case Doubt.Outdated() -> "Outdated[]";
            case Doubt.NoLeader() -> "NoLeader[]";
            case Doubt.Restricted() -> "Restricted[]";
            case Doubt.OtherLeader(var member, var named, var listed) ->
                    "OtherLeader[member=%s, named=%s, listed=%s]".formatted(member, named, listed);
            case Doubt.StalledHeartbeats(var leader, _) ->
                    "StalledHeartbeats[leader=%s]".formatted(leader);
            case Doubt.JustSilent(var member, var since) ->
                    "JustSilent[member=%s, since=%s]".formatted(member, since);
            case Doubt.Unprobed(var member) -> "Unprobed[member=%s]".formatted(member);
            case Doubt.Pending(var part) -> "Pending[part=%s]".formatted(part);
            case Doubt.Unread(var unread) ->
                    "Unread[part=UnreadPart[part=%s, reason=%s]]"
                            .formatted(unread.part(), unread.reason());
            case Doubt.InstanceStates(var instances) ->
                    "InstanceStates[instances=%s]".formatted(keys(instances));
            case Doubt.NoConsent(var service) -> "NoConsent[service=%s]".formatted(service.id());
            case Doubt.CephUnasked(var members) -> "CephUnasked[members=%s]".formatted(members);
        };
    }

    private static List<String> keys(List<InstanceKey> instances) {
        return instances.stream()
                .map(key -> "InstanceKey[project=%s, name=%s]".formatted(key.project(), key.name()))
                .toList();
    }
}
