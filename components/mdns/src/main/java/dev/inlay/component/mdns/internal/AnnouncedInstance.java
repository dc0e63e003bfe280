package dev.inlay.component.mdns.internal;

import dev.inlay.component.mdns.internal.MdnsMessage.Query;
import dev.inlay.component.mdns.internal.MdnsMessage.Question;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.peer.PeerAddress;
import io.netty.util.NetUtil;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.NameTooLongException;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/**
 * The DNS records of this process. Every response contains all of them, because Dapr ignores a response without
 * service, text and address.
 *
 * @param service the name that all instances of the application share
 * @param instance the name of this instance
 * @param host the name of its address
 */
record AnnouncedInstance(String appId, Name service, Name instance, Name host, InetAddress address, int port) {

    /** Dapr's time to live of all records but the address, in seconds. */
    private static final long TTL = 3200;

    private static final long ADDRESS_TTL = 120;

    /**
     * The time to live for ordinary DNS clients. They receive no updates, so they must not keep a response (RFC 6762,
     * 6.7).
     */
    private static final long LEGACY_TTL = 10;

    /** Class IN with the cache-flush bit: there is no other record of this name and type. */
    private static final int UNIQUE = DClass.IN | 0x8000;

    /**
     * @throws InlayException if DNS cannot represent the app id or the address
     */
    static AnnouncedInstance of(String appId, PeerAddress address, String hostName, long processId) {
        Name service = DnsNames.service(appId);
        if (service == null) {
            throw notAnnounceable("app id '" + appId + "' (expected: at most 63 letters, digits or '-')");
        }
        byte @Nullable [] bytes = NetUtil.createByteArrayFromIpAddressString(address.host());
        if (bytes == null) {
            throw notAnnounceable("host address '" + address.host() + "' (expected: an IP address)");
        }
        try {
            return new AnnouncedInstance(
                    appId,
                    service,
                    DnsNames.instance(hostName, processId, service),
                    DnsNames.host(hostName, processId),
                    InetAddress.getByAddress(bytes),
                    address.port());
        } catch (NameTooLongException | UnknownHostException e) {
            throw notAnnounceable("app id '" + appId + "' at '" + address + "': " + e.getMessage());
        }
    }

    private static InlayException notAnnounceable(String what) {
        return new InlayException(CommonError.INTERNAL, "multicast DNS cannot announce " + what);
    }

    /** The packet that announces the instance. */
    byte[] announcement() {
        return packet(new Message(0), UNIQUE, TTL, ADDRESS_TTL);
    }

    /** The packet that withdraws it. */
    byte[] goodbye() {
        return packet(new Message(0), UNIQUE, 0, 0);
    }

    /** The response to an ordinary DNS client, which expects its own id and questions in it. */
    byte[] legacyResponse(Query query) {
        Message message = new Message(query.id());
        query.questions().forEach(question -> message.addRecord(question.record(), Section.QUESTION));
        return packet(message, DClass.IN, LEGACY_TTL, LEGACY_TTL);
    }

    /** Whether the query needs a response: it asks for a record of this instance that its sender does not have yet. */
    boolean isRequestedBy(Query query) {
        return query.questions().stream().anyMatch(question -> isRequestedBy(question, query.known()));
    }

    private boolean isRequestedBy(Question question, List<Record> known) {
        Name name = question.name();
        int type = question.record().getType();
        if (name.equals(service)) {
            return matches(type, Type.PTR) && known.stream().noneMatch(this::isRecentPointer);
        }
        return name.equals(DnsNames.SERVICES) && matches(type, Type.PTR)
                || name.equals(instance) && (matches(type, Type.SRV) || matches(type, Type.TXT))
                || name.equals(host) && matches(type, addressType());
    }

    private static boolean matches(int asked, int type) {
        return asked == type || asked == Type.ANY;
    }

    private boolean isRecentPointer(Record known) {
        return known instanceof PTRRecord pointer
                && pointer.getName().equals(service)
                && pointer.getTarget().equals(instance)
                && pointer.getTTL() >= TTL / 2;
    }

    private int addressType() {
        return address instanceof Inet4Address ? Type.A : Type.AAAA;
    }

    private byte[] packet(Message message, int uniqueClass, long ttl, long addressTtl) {
        message.getHeader().setFlag(Flags.QR);
        message.getHeader().setFlag(Flags.AA);
        message.addRecord(new PTRRecord(service, DClass.IN, ttl, instance), Section.ANSWER);
        if (ttl > 0) {
            // Not withdrawn: the application may have other instances.
            message.addRecord(new PTRRecord(DnsNames.SERVICES, DClass.IN, ttl, service), Section.ANSWER);
        }
        message.addRecord(new SRVRecord(instance, uniqueClass, ttl, 0, 0, port, host), Section.ANSWER);
        message.addRecord(new TXTRecord(instance, uniqueClass, ttl, appId), Section.ANSWER);
        message.addRecord(
                addressType() == Type.A
                        ? new ARecord(host, uniqueClass, addressTtl, address)
                        : new AAAARecord(host, uniqueClass, addressTtl, address),
                Section.ANSWER);
        return message.toWire();
    }
}
