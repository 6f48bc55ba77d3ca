package dev.pileus.model.networks.acl;

import dev.pileus.base.CommaList;
import dev.pileus.base.IpLiterals;
import dev.pileus.base.Subnet;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/// A set of ports or IP addresses. IPv6 addresses are numbered after all IPv4 addresses.
///
/// @param bounds in ascending order: the first number of each range, then the first one after it
record RangeSet(List<BigInteger> bounds) {
    private static final BigInteger FIRST_IPV6 = BigInteger.TWO.pow(128);

    static final RangeSet NONE = new RangeSet(List.of());
    static final RangeSet PORTS = of(0, 65_535);
    static final RangeSet IPV4 = addresses("0.0.0.0/0");
    static final RangeSet IPV6 = addresses("::/0");

    RangeSet {
        bounds = List.copyOf(bounds);
    }

    static RangeSet of(int first, int last) {
        return of(BigInteger.valueOf(first), BigInteger.valueOf(last));
    }

    private static RangeSet of(BigInteger first, BigInteger last) {
        return first.compareTo(last) > 0
                ? NONE
                : new RangeSet(List.of(first, last.add(BigInteger.ONE)));
    }

    /// Parses a list such as `22,80-90`. An empty text gives all ports, a malformed one none.
    static RangeSet numbers(String list) {
        var all = list.isEmpty() ? PORTS : NONE;
        for (var item : CommaList.items(list)) {
            var ends = item.split("-", 2);
            var range =
                    item.matches("\\d{1,5}(-\\d{1,5})?")
                            ? of(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                            : NONE;
            if (range.isEmpty() || !PORTS.contains(range)) {
                return NONE;
            }
            all = all.union(range);
        }
        return all;
    }

    /// Parses an address, a CIDR block or a range `FIRST-LAST`. Any other text gives the empty set.
    static RangeSet addresses(String text) {
        var ends = text.split("-", 2);
        return Subnet.parse(text)
                .map(RangeSet::block)
                .or(() ->
                        IpLiterals.parse(ends[0])
                                .flatMap(first ->
                                        IpLiterals.parse(ends[ends.length - 1])
                                                .map(last -> of(number(first), number(last)))))
                .orElse(NONE);
    }

    private static RangeSet block(Subnet subnet) {
        var first = number(subnet.network().address());
        return new RangeSet(List.of(first, first.add(BigInteger.TWO.pow(subnet.hostBits()))));
    }

    private static BigInteger number(InetAddress address) {
        var bytes = address.getAddress();
        return new BigInteger(1, bytes).add(bytes.length == 4 ? BigInteger.ZERO : FIRST_IPV6);
    }

    boolean isEmpty() {
        return bounds.isEmpty();
    }

    boolean contains(RangeSet other) {
        return other.minus(this).isEmpty();
    }

    RangeSet union(RangeSet other) {
        return combine(other, Boolean::logicalOr);
    }

    RangeSet intersection(RangeSet other) {
        return combine(other, Boolean::logicalAnd);
    }

    RangeSet minus(RangeSet other) {
        return combine(other, (here, there) -> here && !there);
    }

    /// Merges both lists of bounds. A number is in a set after an odd count of its bounds.
    private RangeSet combine(RangeSet other, BiPredicate<Boolean, Boolean> keeps) {
        var merged = new ArrayList<BigInteger>();
        int here = 0;
        int there = 0;
        while (here < bounds.size() || there < other.bounds.size()) {
            int order =
                    here == bounds.size()
                            ? 1
                            : there == other.bounds.size()
                                    ? -1
                                    : bounds.get(here).compareTo(other.bounds.get(there));
            var bound = order <= 0 ? bounds.get(here) : other.bounds.get(there);
            here += order <= 0 ? 1 : 0;
            there += order >= 0 ? 1 : 0;
            if (keeps.test(here % 2 == 1, there % 2 == 1) != (merged.size() % 2 == 1)) {
                merged.add(bound);
            }
        }
        return new RangeSet(merged);
    }
}
