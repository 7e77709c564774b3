// Components that a walkthrough does not need. They are downloaded separately, so that a first visit loads quickly.
export { default as Beside } from '../shell/Beside.svelte';
export { default as CommandLine } from '../shell/CommandLine.svelte';
export { default as Controls } from '../shell/Controls.svelte';
export { default as ForkNotice } from '../shell/ForkNotice.svelte';
export { default as ForkSheet } from '../shell/ForkSheet.svelte';
export { default as Inspector } from '../shell/Inspector.svelte';
export { default as Judged } from '../shell/Judged.svelte';
export { default as LivePicture } from '../live/actions/LivePicture.svelte';
export { default as PhoneDock } from '../shell/PhoneDock.svelte';
export { default as Rail } from '../shell/Rail.svelte';
export { default as Stepping } from '../shell/Stepping.svelte';
export { default as TaskPanel } from '../task/TaskPanel.svelte';
export { default as Timeline } from '../timeline/Timeline.svelte';
