package com.example.ledger;

import dev.inlay.spring.data.StateRepository;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.annotation.Version;
import org.springframework.data.keyvalue.annotation.KeySpace;

interface Accounts extends StateRepository<Accounts.Account, String> {

    @KeySpace("account")
    record Account(
            @Id String id, int balance, @Version @Nullable String version) {}
}
