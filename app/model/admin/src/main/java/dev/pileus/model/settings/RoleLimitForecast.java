package dev.pileus.model.settings;

import dev.pileus.api.ClusterMember;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.status.QuorumTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The database roles that a cluster settles on under given limits of voters and stand-bys.
///
/// @param afterwards unknown if the roles cannot be forecast
/// @param standbys the number of stand-bys that answer afterwards
/// @param members in the server's order; empty if the roles cannot be forecast
/// @param keepsSurplus whether the server leaves more roles than the limits allow
public record RoleLimitForecast(
        int maxVoters,
        Quorum now,
        Quorum afterwards,
        int standbys,
        List<MemberForecast> members,
        boolean keepsSurplus) {

    private static final int NAMED = 6;

    public RoleLimitForecast {
        members = List.copyOf(members);
    }

    /// A member's database role.
    public enum Role {
        VOTER,
        STANDBY,
        SPARE;

        public static Role of(ClusterMember member) {
            return member.isVoter() ? VOTER : member.isStandby() ? STANDBY : SPARE;
        }

        public Phrase title() {
            return Phrase.of("settings.role." + name().toLowerCase(Locale.ROOT));
        }
    }

    /// One member's current database role, and its possible roles under the new limits.
    ///
    /// @param possible its roles afterwards; several where the server chooses
    public record MemberForecast(String name, boolean answers, Role now, Set<Role> possible) {

        public MemberForecast {
            possible = Set.copyOf(possible);
        }

        public boolean isUnchanged() {
            return possible.equals(Set.of(now));
        }

        /// Returns the role afterwards, such as "voter", or "unknown: voter or stand-by".
        public Phrase afterwards() {
            var titles = possible.stream().sorted().map(Role::title).toArray();
            return Phrase.of("settings.role.oneOf." + titles.length, titles);
        }
    }

    public static RoleLimitForecast of(ClusterImage image, int maxVoters, int maxStandbys) {
        return new RoleSimulation(image, maxVoters, maxStandbys).forecast();
    }

    /// Returns the predicted effect of the role limits on the quorum, followed by the cautions.
    public List<Remark> remarks() {
        return Stream.concat(verdicts().stream(), cautions().stream()).toList();
    }

    /// Describes how many failures the database survives under the new limits, and which members
    /// gain or lose a vote.
    List<Remark> verdicts() {
        if (members.isEmpty()) {
            return List.of();
        }
        var quorum = QuorumTexts.change(now, afterwards);
        var details = new ArrayList<Phrase>();
        addMoves(
                "promoted",
                afterwards.online() - now.online(),
                one -> one.now() != Role.VOTER && one.possible().contains(Role.VOTER),
                details);
        addMoves(
                "demoted",
                now.online() - afterwards.online(),
                one -> one.answers() && one.now() == Role.VOTER && !one.isUnchanged(),
                details);
        details.add(Phrase.of("settings.forecast.standbys", standbys));
        var headline =
                now.equals(afterwards)
                        ? Phrase.of("settings.forecast.present", now.voters(), now.survives())
                        : quorum.headline();
        return List.of(new Remark(quorum.tone(), headline, new Phrase.Joined(" ", details)));
    }

    private void addMoves(
            String kind, int count, Predicate<MemberForecast> concerned, List<Phrase> to) {
        var names = members.stream().filter(concerned).map(MemberForecast::name).toList();
        if (count > 0 && !names.isEmpty()) {
            var key = "settings.forecast." + kind + (names.size() > count ? "Some" : "");
            to.add(Phrase.of(key, count, Phrase.firstOf(names, NAMED, ", ")));
        }
    }

    List<Remark> cautions() {
        if (members.isEmpty()) {
            return List.of(SettingRisks.remark(Tone.CAUTION, "rolesUnknown"));
        }
        var all = new ArrayList<Remark>();
        if (afterwards.survives() < now.survives()) {
            all.add(
                    SettingRisks.remark(
                            Tone.CAUTION, "weaker", afterwards.survives(), now.survives()));
        }
        if (afterwards.voters() % 2 == 0) {
            all.add(
                    SettingRisks.remark(
                            Tone.CAUTION,
                            "evenVoters",
                            afterwards.voters(),
                            afterwards.voters() - 1));
        }
        if (keepsSurplus) {
            all.add(SettingRisks.remark(Tone.CAUTION, "surplus"));
        }
        var silent =
                members.stream().filter(one -> !one.answers()).map(MemberForecast::name).toList();
        if (!silent.isEmpty()) {
            all.add(
                    SettingRisks.remark(
                            Tone.CAUTION, "silent", Phrase.firstOf(silent, NAMED, ", ")));
        }
        if (standbys == 0
                && members.stream()
                        .anyMatch(one -> one.answers() && one.possible().contains(Role.SPARE))) {
            all.add(SettingRisks.remark(Tone.CAUTION, "noStandby"));
        }
        if (members.size() < maxVoters) {
            all.add(SettingRisks.remark(Tone.NEUTRAL, "fewMembers", members.size(), maxVoters));
        }
        return all;
    }
}
