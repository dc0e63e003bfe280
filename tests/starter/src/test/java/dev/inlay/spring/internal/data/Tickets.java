package dev.inlay.spring.internal.data;

import dev.inlay.spring.data.StateRepository;
import java.util.List;

interface Tickets extends StateRepository<Ticket, String> {

    List<Ticket> findByOwnerOrderByVotesDesc(String owner);
}
