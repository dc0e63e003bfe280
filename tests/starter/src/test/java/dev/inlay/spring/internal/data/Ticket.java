package dev.inlay.spring.internal.data;

import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.annotation.Version;
import org.springframework.data.keyvalue.annotation.KeySpace;

@KeySpace("ticket")
record Ticket(
        @Id String id,
        String owner,
        int votes,
        @Version @Nullable String version) {

    Ticket withVote() {
        return new Ticket(id, owner, votes + 1, version);
    }
}
