package dev.inlay.internal.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected values were computed by Dapr 1.18. */
class HashRingTests {

    private static final List<String> THREE = List.of("10.0.0.1:50002", "10.0.0.2:50002", "10.0.0.3:50002");
    private static final List<String> TWO = List.of("127.0.0.1:3501", "127.0.0.1:3502");

    @ParameterizedTest
    @CsvSource({
        "'', 241225442164632184",
        "1, 11971653999726161180",
        "abc, 958453735928201402",
        "actor-1, 10015260465285814958",
        "日本, 2079308346175355875",
        "10.0.0.1:500020, 7120362376346592644",
        "10.0.0.2:5000299, 6289193495808985344",
        "wrap-83, 18415124906326607247",
    })
    void hashesAreThoseOfDapr(String text, String unsigned) {
        assertThat(Long.toUnsignedString(HashRing.hash(text))).isEqualTo(unsigned);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 10.0.0.3",
        "actor-1, 10.0.0.1",
        "actor-2, 10.0.0.3",
        "actor-3, 10.0.0.2",
        "order-42, 10.0.0.1",
        "abc, 10.0.0.1",
        "user||7, 10.0.0.2",
        "日本, 10.0.0.1",
        "'', 10.0.0.1",
        "wrap-83, 10.0.0.3",
    })
    void actorsBelongToTheSameOfThreeHostsAsInDapr(String id, String host) {
        assertThat(new HashRing(THREE, 100).owner(id)).isEqualTo(host + ":50002");
    }

    @ParameterizedTest
    @CsvSource({
        "1, 3502",
        "actor-1, 3502",
        "actor-2, 3502",
        "actor-3, 3502",
        "order-42, 3502",
        "abc, 3502",
        "user||7, 3501",
        "日本, 3501",
        "'', 3501",
        "wrap-139, 3501",
    })
    void actorsBelongToTheSameOfTwoHostsAsInDapr(String id, String port) {
        assertThat(new HashRing(TWO, 100).owner(id)).isEqualTo("127.0.0.1:" + port);
    }

    @ParameterizedTest
    @CsvSource({
        "10, 1, 10.0.0.2", "10, actor-1, 10.0.0.2", "10, actor-2, 10.0.0.3",
        "1000, 1, 10.0.0.2", "1000, actor-1, 10.0.0.3", "1000, actor-2, 10.0.0.3",
    })
    void theNumberOfPointsOfAHostCounts(int points, String id, String host) {
        assertThat(new HashRing(THREE, points).owner(id)).isEqualTo(host + ":50002");
    }

    @Test
    void aThousandActorsAreDistributedAsInDapr() {
        assertThat(distribution(THREE)).isEqualTo(Map.of(THREE.get(0), 336, THREE.get(1), 379, THREE.get(2), 285));
        assertThat(distribution(TWO)).isEqualTo(Map.of(TWO.get(0), 458, TWO.get(1), 542));
    }

    private static Map<String, Integer> distribution(List<String> hosts) {
        HashRing ring = new HashRing(hosts, 100);
        Map<String, Integer> counts = new TreeMap<>();
        for (int i = 0; i < 1000; i++) {
            counts.merge(ring.owner("id-" + i), 1, Integer::sum);
        }
        return counts;
    }

    @Test
    void onlyTheActorsOfAHostMoveWhenItLeaves() {
        HashRing before = new HashRing(THREE, 100);
        HashRing after = new HashRing(THREE.subList(0, 2), 100);
        Set<String> movedFrom = new HashSet<>();
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            ids.add("id-" + i);
        }
        ids.stream()
                .filter(id -> !after.owner(id).equals(before.owner(id)))
                .forEach(id -> movedFrom.add(before.owner(id)));
        assertThat(movedFrom).containsExactly(THREE.get(2));
    }
}
