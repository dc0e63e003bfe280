package dev.inlay.component.mdns.internal;

import dev.inlay.peer.PeerAddress;
import java.util.List;
import java.util.Set;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;

/** The relevant content of a packet. */
sealed interface MdnsMessage {

    /**
     * A query.
     *
     * @param id the id to repeat in a unicast response
     * @param known responses that the sender has already
     */
    record Query(int id, List<Question> questions, List<Record> known) implements MdnsMessage {}

    /**
     * One question of a query.
     *
     * @param record name, type and class
     * @param wantsUnicast whether the sender prefers a response to its own address
     */
    record Question(Record record, boolean wantsUnicast) {
        Name name() {
            return record.getName();
        }
    }

    /**
     * A response or an announcement.
     *
     * @param instances instances that run or stop
     * @param appIds applications that have instances
     */
    record Response(List<Instance> instances, Set<String> appIds) implements MdnsMessage {}

    /**
     * An instance of an application.
     *
     * @param isOnLoopback whether only its own machine can reach it
     * @param isLeaving whether it stops
     */
    record Instance(String appId, PeerAddress address, boolean isOnLoopback, boolean isLeaving) {}
}
