package dev.inlay.component.mdns.internal;

import dev.inlay.component.mdns.internal.MdnsMessage.Instance;
import dev.inlay.component.mdns.internal.MdnsMessage.Query;
import dev.inlay.component.mdns.internal.MdnsMessage.Question;
import dev.inlay.component.mdns.internal.MdnsMessage.Response;
import dev.inlay.peer.PeerAddress;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/**
 * Reads packets and writes queries. Any host of the network can send packets: malformed and unrelated content is
 * ignored.
 */
final class Packets {

    /**
     * The top bit of a class. In a question it requests a unicast response, in a response it is the cache-flush bit.
     */
    private static final int TOP_BIT = 0x8000;

    private Packets() {}

    /** A query for the instances of a service, or for all services. */
    static byte[] question(Name name) {
        Message message = new Message(0);
        message.addRecord(Record.newRecord(name, Type.PTR, DClass.IN), Section.QUESTION);
        return message.toWire();
    }

    /** The content of a packet; null if it is malformed or irrelevant. */
    static @Nullable MdnsMessage read(byte[] packet) {
        Message message;
        try {
            message = new Message(packet);
        } catch (IOException | RuntimeException malformed) {
            // The library reports some malformed records by unchecked exceptions.
            return null;
        }
        Header header = message.getHeader();
        if (header.getOpcode() != Opcode.QUERY || header.getRcode() != Rcode.NOERROR) {
            return null;
        }
        return header.getFlag(Flags.QR) ? response(message) : query(message);
    }

    private static Query query(Message message) {
        List<Question> questions = new ArrayList<>();
        for (Record record : message.getSection(Section.QUESTION)) {
            int asked = record.getDClass() & ~TOP_BIT;
            if (asked == DClass.IN || asked == DClass.ANY) {
                questions.add(new Question(record, (record.getDClass() & TOP_BIT) != 0));
            }
        }
        return new Query(message.getHeader().getID(), questions, message.getSection(Section.ANSWER));
    }

    private static Response response(Message message) {
        List<SRVRecord> services = new ArrayList<>();
        Map<Name, TXTRecord> texts = new HashMap<>();
        Map<Name, InetAddress> hosts = new HashMap<>();
        Set<String> appIds = new HashSet<>();
        for (int section : new int[] {Section.ANSWER, Section.AUTHORITY, Section.ADDITIONAL}) {
            for (Record record : message.getSection(section)) {
                if ((record.getDClass() & ~TOP_BIT) != DClass.IN) {
                    continue;
                }
                if (record instanceof SRVRecord service) {
                    services.add(service);
                } else if (record instanceof TXTRecord text) {
                    texts.putIfAbsent(text.getName(), text);
                } else if (record instanceof ARecord address) {
                    hosts.merge(address.getName(), address.getAddress(), Packets::preferred);
                } else if (record instanceof AAAARecord address) {
                    hosts.merge(address.getName(), address.getAddress(), Packets::preferred);
                } else if (record instanceof PTRRecord pointer) {
                    addAppId(pointer, appIds);
                }
            }
        }
        return new Response(instances(services, texts, hosts), appIds);
    }

    private static void addAppId(PTRRecord pointer, Set<String> appIds) {
        if (pointer.getName().equals(DnsNames.SERVICES) && pointer.getTTL() > 0) {
            String appId = DnsNames.appId(pointer.getTarget());
            if (appId != null) {
                appIds.add(appId);
            }
        }
    }

    private static List<Instance> instances(
            List<SRVRecord> services, Map<Name, TXTRecord> texts, Map<Name, InetAddress> hosts) {
        List<Instance> instances = new ArrayList<>();
        for (SRVRecord service : services) {
            String appId = appId(service.getName(), texts.get(service.getName()));
            InetAddress address = hosts.get(service.getTarget());
            if (appId != null && address != null && service.getPort() != 0 && isReachable(address)) {
                instances.add(new Instance(
                        appId,
                        new PeerAddress(NetUtil.toAddressString(address), service.getPort()),
                        address.isLoopbackAddress(),
                        service.getTTL() == 0));
            }
        }
        return instances;
    }

    /** The app id in the text of an instance, if the name of the instance matches it; else null. */
    private static @Nullable String appId(Name instance, @Nullable TXTRecord text) {
        if (text == null || text.getStrings().isEmpty()) {
            return null;
        }
        String appId = text.getStrings().get(0);
        Name service = DnsNames.service(appId);
        return service != null && !instance.equals(service) && instance.subdomain(service) ? appId : null;
    }

    private static InetAddress preferred(InetAddress one, InetAddress other) {
        return one instanceof Inet4Address || !(other instanceof Inet4Address) ? one : other;
    }

    /** Link-local IPv6 addresses need an interface, which a packet cannot name. */
    private static boolean isReachable(InetAddress address) {
        return !address.isAnyLocalAddress()
                && !address.isMulticastAddress()
                && (address instanceof Inet4Address || !address.isLinkLocalAddress());
    }
}
