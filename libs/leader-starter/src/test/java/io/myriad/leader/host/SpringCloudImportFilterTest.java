package io.myriad.leader.host;

import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;

import static org.assertj.core.api.Assertions.assertThat;

class SpringCloudImportFilterTest {
    @Test
    void rejectsExactlyTheAutoConfigurationsOfSpringCloud() {
        String[] names = ImportCandidates.load(AutoConfiguration.class, getClass().getClassLoader()).getCandidates()
                .toArray(String[]::new);

        boolean[] matches = new SpringCloudImportFilter().match(names, null);

        assertThat(names).contains(HostClusterAutoConfiguration.class.getName())
                .anyMatch(name -> name.endsWith(".Fabric8LeaderAutoConfiguration"));
        IntStream.range(0, names.length).forEach(i -> assertThat(matches[i]).as(names[i])
                .isNotEqualTo(names[i].startsWith("org.springframework.cloud.")));
    }
}
