package dev.inlay.spring.data;

import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.annotation.Version;
import org.springframework.data.keyvalue.annotation.KeySpace;

@KeySpace("ticket")
public record Ticket(
        @Id String id,
        String owner,
        int votes,
        @Version @Nullable String version) {

    public Ticket withVote() {
        return new Ticket(id, owner, votes + 1, version);
    }
}
