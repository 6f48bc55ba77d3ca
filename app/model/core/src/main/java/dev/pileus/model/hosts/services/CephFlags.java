package dev.pileus.model.hosts.services;

import dev.pileus.base.ShellWords;
import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CephStatus;
import dev.pileus.cloud.CloudException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.text.NoticeWords;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Sets and clears `noout` around a shutdown of the cluster, so that Ceph copies no data while its
/// hosts return one by one. A flag is named `member:NAME` in the Ceph that Pileus has set up, and
/// `ceph:NAME` for the whole of another Ceph that may run on the members.
///
/// All methods that ask block, and throw [HostInquiry.UnreachableException] if Ceph does not
/// answer.
public record CephFlags(ClusterImage image, HostInquiry hosts) {
    private static final String MEMBER = "member:";
    private static final String WHOLE = "ceph:";

    /// Returns the flags that a shutdown of this cluster needs.
    public static List<String> of(ClusterImage image) {
        return Stream.concat(
                        image.members().stream()
                                .filter(MemberImage::hasManagedCeph)
                                .map(member -> MEMBER + member.name()),
                        ForeignCephService.clusters(image).stream().map(name -> WHOLE + name))
                .toList();
    }

    /// Returns the command that an administrator would run on a host of that Ceph.
    public static String command(String flag, boolean noout) {
        var verb = noout ? "set" : "unset";
        var name = ShellWords.quotedIfNeeded(name(flag));
        if (flag.startsWith(MEMBER)) {
            return "ceph osd %s-group noout %s".formatted(verb, name);
        }
        var cluster = name.equals(HostStatements.CEPH) ? "" : " --cluster=" + name;
        return "ceph%s osd %s noout".formatted(cluster, verb);
    }

    private static String name(String flag) {
        return flag.substring(flag.indexOf(':') + 1);
    }

    /// Returns whether a flag is clear, and there are OSDs that it would protect.
    public boolean isLacking(String flag) {
        return flag.startsWith(MEMBER)
                ? member(flag).filter(one -> one.osds() > 0 && !one.noout()).isPresent()
                : !foreign(flag).hasNoout();
    }

    /// Returns whether what a flag protects is back.
    public boolean isBack(String flag) {
        return flag.startsWith(MEMBER)
                ? member(flag).filter(one -> one.osdsUp() < one.osds()).isEmpty()
                : foreign(flag).serves();
    }

    public void set(String flag, boolean noout) {
        if (flag.startsWith(MEMBER)) {
            managed(ceph -> {
                ceph.setNoout(name(flag), noout);
                return noout;
            });
        } else {
            foreign(flag).setNoout(noout);
        }
    }

    private Optional<CephStatus.Member> member(String flag) {
        return managed(CephAdmin::status).member(name(flag));
    }

    private <T> T managed(Function<CephAdmin, T> call) {
        try {
            return ManagedCephService.call(image, hosts.cephServices(), call);
        } catch (CloudException failed) {
            throw new HostInquiry.UnreachableException(NoticeWords.of(failed.notice()));
        }
    }

    private CephOnHost foreign(String flag) {
        return CephOnHost.find(image, image.server().environment().serverName(), name(flag), hosts)
                .orElseThrow(() ->
                        new HostInquiry.UnreachableException(Phrase.of("services.ceph.hangs")));
    }
}
