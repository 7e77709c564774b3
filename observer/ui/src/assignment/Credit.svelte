<!-- Says what the student's best test of an assignment has earned. -->
<script lang="ts">
    import { currentSet } from '../task/problem-set.svelte';
    import type { AssignmentSummary } from '../wire/gen/session_pb';
    import { creditFor } from './milestones';
    import Milestones from './Milestones.svelte';

    let { assignment }: { assignment: AssignmentSummary } = $props();
    const { assigned, earned, milestones } = $derived(creditFor(assignment, currentSet.value));
</script>

<section class="credit" aria-label="Your points">
    You have earned {earned}
    {assigned ? 'in this problem set' : 'under the recommended milestones'}.
    <Milestones {milestones} />
</section>

<style>
    .credit {
        margin: 12px 0 4px;
        padding: 0;
        color: var(--ink-2);
        font-size: 14px;
    }
</style>
