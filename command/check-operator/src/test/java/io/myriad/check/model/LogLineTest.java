package io.myriad.check.model;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class LogLineTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ERROR       | [2025-01-01 10:00:00,000] kopf.objects [ERROR   ] [a/b] Handler 'create' failed with an exception.
            INFO        | [2025-01-01 10:00:00,000] kopf.objects [INFO    ] [a/b] Creation is processed: 1 succeeded; 0 failed.
            WARNING     | [2025-01-01 10:00:00,000] kopf.reactor [WARNING ] Not enough permissions; ERROR follows
            ERROR       | E0101 10:00:00.000000       1 reflector.go:205] "Unhandled Error"
            INFO        | I0101 10:00:00.000000       1 leaderelection.go:250] failed to acquire the lease
            ERROR       | 2025-01-01T10:00:00Z\tERROR\tReconciler error
            ERROR       | {"level":"error","msg":"Reconciler error"}
            INFO        | {"level":"info","msg":"ignoring an error"}
            ERROR       | {"level":50,"msg":"while polling"}
            WARNING     | time=now level=warn msg="failed, will retry"
            ERROR       | fail: Operator.Watcher[0]
            ERROR       | panic: runtime error
            ERROR       | AttributeError: 'NoneType' object has no attribute 'get'
            ERROR       | java.lang.IllegalStateException: no shop
            ERROR       | the handler failed for a/b
            INFO        | done: 1 succeeded; 0 failed
            INFO        | reconciled a/b error=<nil>
            STACK_FRAME | `    raise ValueError("ERROR")`
            STACK_FRAME | During handling of the above exception, another exception occurred:
            STACK_FRAME | Traceback (most recent call last):
            """)
    void theStatedLevelOutweighsTheWords(LogLine.Level level, String text) {
        assertThat(new LogLine(0, text).level()).isEqualTo(level);
    }
}
