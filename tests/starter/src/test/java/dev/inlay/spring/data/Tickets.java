package dev.inlay.spring.data;

import java.util.List;

public interface Tickets extends StateRepository<Ticket, String> {

    List<Ticket> findByOwnerOrderByVotesDesc(String owner);
}
