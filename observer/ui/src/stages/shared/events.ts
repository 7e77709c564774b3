import type { Event } from '../../wire/gen/event_pb';

/** The body of one kind of event, such as `BodyOf<'send'>`. */
export type BodyOf<K extends Event['body']['case']> = Extract<Event['body'], { case: K }>['value'];
