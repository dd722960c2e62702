package dev.holdpoint.controller.pullrequest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.MemberStatus;
import dev.holdpoint.api.Phase;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SplitStatusTest {
    @Test
    void a_hundred_members_are_counted_and_not_listed() {
        List<MemberStatus> members = IntStream.range(0, 100)
                .mapToObj(i -> {
                    MemberStatus member = new MemberStatus();
                    member.stack = "s" + i;
                    member.phase = i < 2 ? Phase.Refused : null;
                    return member;
                })
                .toList();
        assertThat(SplitStatus.overview(members)).endsWith("of its own: 98 Pending, 2 Refused");
        assertThat(SplitStatus.merged(members)).endsWith(": s0, s1, s2 and 97 more");
    }
}
