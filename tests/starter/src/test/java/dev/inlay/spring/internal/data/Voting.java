package dev.inlay.spring.internal.data;

import org.springframework.dao.OptimisticLockingFailureException;

/** The example of the guide. */
record Voting(Tickets tickets) {

    Ticket vote(String id) {
        while (true) {
            try {
                return tickets.save(tickets.findById(id).orElseThrow().withVote());
            } catch (OptimisticLockingFailureException e) {
                // Another request was faster. Read its result, and add the vote to that.
            }
        }
    }
}
