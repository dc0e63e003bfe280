package com.example.post;

import com.example.post.Office.Server;
import java.nio.file.Path;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The {@link TransactionCases} that check every change. Without auto-commit, a statement after the end of a transaction is lost. */
@Tag("slow")
class CallsInTransactionTests {

    @TestFactory
    DynamicContainer withoutAutoCommit(@TempDir Path home) {
        return TransactionCases.on(Server.POSTGRESQL, false, home);
    }
}
