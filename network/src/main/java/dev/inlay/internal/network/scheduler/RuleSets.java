package dev.inlay.internal.network.scheduler;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.inlay.protocol.internal.rules.RuleSet;
import dev.inlay.protocol.internal.rules.TopicRules;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Converts routing rules to and from the bytes that a scheduler relays. */
final class RuleSets {

    private RuleSets() {}

    /** Equal rules have equal bytes. */
    static ByteString encode(Map<String, Set<String>> rules) {
        RuleSet.Builder message = RuleSet.newBuilder();
        new TreeMap<>(rules)
                .forEach((key, matches) ->
                        message.addTopics(TopicRules.newBuilder().setKey(key).addAllMatches(new TreeSet<>(matches))));
        return message.build().toByteString();
    }

    /** Skips a rule set that cannot be parsed, so that one faulty instance does not hide the rules of the others. */
    static Map<String, Set<String>> union(Stream<ByteString> ruleSets) {
        Map<String, Set<String>> union = new HashMap<>();
        ruleSets.distinct()
                .flatMap(ruleSet -> topics(ruleSet).stream())
                .forEach(topic -> union.computeIfAbsent(topic.getKey(), first -> new HashSet<>())
                        .addAll(topic.getMatchesList()));
        return union;
    }

    private static List<TopicRules> topics(ByteString ruleSet) {
        try {
            return RuleSet.parseFrom(ruleSet).getTopicsList();
        } catch (InvalidProtocolBufferException unreadable) {
            return List.of();
        }
    }
}
